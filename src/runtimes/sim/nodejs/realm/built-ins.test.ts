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

  test('belongs to the program that added it: others go on when that one has ended', async () => {
    const first = await runSource(source, { nodes: 2 });
    expect(first.log).toEqual(['n1: n1 n1 n1', 'n2: n2 n2 n2', 'n2: n2']);
    expect(first.ends).toEqual(['n1: exit code 0', 'n2: exit code 0']);
    expect(await runSource(source, { nodes: 2 })).toEqual(first);
  });
});
