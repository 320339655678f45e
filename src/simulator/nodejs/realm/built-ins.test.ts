import { describe, expect, test } from 'vitest';
import { runSource } from '../simulated-program.fixture.ts';

describe('a function that a library adds to Promise', () => {
  const source = `
    const { NODE } = process.env;
    if (!Promise.pause) Promise.pause = (ms) => new Promise((done) => setTimeout(done, ms, NODE));
    Promise.prototype.pause ??= function (ms) { return this.then(() => Promise.pause(ms)); };
    class Other extends Promise {}
    Other.pause = NODE;
    console.log(await Promise.pause(10), await Promise.resolve().pause(10), Other.pause);
    if (NODE === 'n1') process.exit();
    console.log(await Promise.pause(10));
    process.exit();`;

  test('belongs to the program that added it: others continue when that one has ended', async () => {
    const first = await runSource(source, { nodes: 2 });
    expect(first.log).toEqual(['n1: n1 n1 n1', 'n2: n2 n2 n2', 'n2: n2']);
    expect(first.ends).toEqual(['n1: exit code 0', 'n2: exit code 0']);
    expect(await runSource(source, { nodes: 2 })).toEqual(first);
  });
});

const builtIns = (): unknown[] =>
  [Array.prototype, Object.prototype, Object, Error, JSON, Function.prototype].map((each) =>
    Reflect.ownKeys(each).map((key) => [key, Object.getOwnPropertyDescriptor(each, key)]),
  );

test.each([
  ["Object.defineProperty(Array.prototype, 'last', { value: 1 })", '[].last'],
  ['Object.prototype.extra = 1', '({}).extra'],
  ['Array.prototype.toJSON = () => 1', 'Number(JSON.stringify([]))'],
  ['globalThis.counter = 1', 'globalThis.counter'],
  ["Function('implicit = 1')()", 'globalThis.implicit'],
])('%s stays with its node, and ends with the run', async (patch, value) => {
  await runSource('');
  const before = builtIns();
  for (const when of [patch, `setTimeout(() => { ${patch} }, 1)`].slice(
    0,
    patch.includes('implicit') ? 1 : 2,
  )) {
    const source = `
      if (process.env.NODE === 'n1') ${when};
      setTimeout(() => console.log(${value} === 1), 5);`;
    expect((await runSource(source, { nodes: 2 })).log).toEqual(['n1: true', 'n2: false']);
    expect(builtIns()).toEqual(before);
  }
  expect(['counter', 'implicit'].filter((name) => name in globalThis)).toEqual([]);
});

test('a replaced function stays with its node, and freezing is refused', async () => {
  const source = `
    if (process.env.NODE === 'n1') JSON.parse = () => 'own';
    setTimeout(() => console.log(JSON.parse('1')), 5);`;
  expect((await runSource(source, { nodes: 2 })).log).toEqual(['n1: own', 'n2: 1']);
  const { refused } = await runSource('Object.freeze(Object.prototype)');
  expect(refused).toEqual(['Object.freeze(Object.prototype)']);
  expect(Object.isFrozen(Object.prototype)).toBe(false);
});

test("a program's deprecation warnings do not reach dsp's terminal", async () => {
  const warnings: string[] = [];
  const note = ({ message }: Error): void => void warnings.push(message);
  process.on('warning', note);
  await runSource(`import { deprecate } from 'node:util'; deprecate(() => {}, 'outdated')();`);
  process.off('warning', note);
  expect(warnings).toEqual([]);
});
