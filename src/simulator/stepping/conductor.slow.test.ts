import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasProgram } from '../../../test/support/needs.ts';
import { processesIn } from '../../../test/support/processes-in.ts';
import { scratchFolder } from '../../core/host/scratch-folder.ts';
import { compileInto } from './build.ts';
import { Conductor, type Request, type ServerEvent } from './conductor.ts';
import { whyUnsteppable } from './steppable.ts';

const scratch = scratchFolder();
afterAll(() => scratch[Symbol.dispose]());
const [library, conductor, scenes] = ['library.so', 'conductor', 'scenes'].map((name) =>
  join(scratch.path, name),
) as [string, string, string];
const compile = (...flags: readonly string[]): Buffer =>
  execFileSync('cc', ['-w', '-pthread', 'test/fixtures/stepping/scenes.c', ...flags]);

/** Starts a scene. `run` steps it through all its deadlines. */
async function scene(name: string, seed = 1) {
  const folder = mkdtempSync(join(scratch.path, 'server-'));
  const spec = { tools: { library, conductor }, folder, environment: {}, busySeconds: 0.5 };
  const opened = await Conductor.open({ ...spec, command: [scenes, name] });
  const events: ServerEvent[] = [];
  let [nowUs, nextUs]: [number, number | undefined] = [0, undefined];
  const step = (request: Request): void => {
    const moment = { wallUs: 1e15 + nowUs, monotonicUs: nowUs, chance: seed };
    const { events: more, deadlineUs } = opened.step(request, moment);
    events.push(...more);
    nextUs = deadlineUs;
  };
  const bytesOf = (kind: ServerEvent['kind']): Buffer =>
    Buffer.concat(events.filter((event) => event.kind === kind).map(({ bytes }) => bytes));
  const run = (): string => {
    for (let due; (due = nextUs) !== undefined; step({ kind: 'advance' })) nowUs = due;
    return bytesOf('logged').toString();
  };
  step({ kind: 'start', argument: seed });
  const last = () => events.at(-1);
  return {
    folder,
    step,
    run,
    bytesOf,
    last,
    [Symbol.asyncDispose]: () => opened[Symbol.asyncDispose](),
  };
}

async function outputOf(name: string, seed?: number): Promise<string> {
  await using started = await scene(name, seed);
  return started.run();
}

describe.skipIf(!hasProgram('compiler', 'cc'))('a stepped program', () => {
  let warnings: string;
  beforeAll(async () => {
    warnings = await compileInto(scratch.path);
    compile('-o', scenes);
  }, 120_000);

  test('has a library and a conductor that compile without a warning', () => {
    expect(warnings).toBe('');
  });

  test('sleeps, times out and gets its alarm in virtual time', async () => {
    expect(await outputOf('waits')).toBe('alarm 3665 95');
  });

  test('has threads whose races the seed decides', async () => {
    const seeds = [1, 2, 3, 4, 5, 6];
    const orders = () => Promise.all(seeds.map((seed) => outputOf('threads', seed)));
    const first = await orders();
    expect(await orders()).toEqual(first);
    expect(first.map((order) => order.split('').toSorted().join(''))).toEqual(
      seeds.map(() => 'abcd'),
    );
    expect(new Set(first).size).toBeGreaterThan(2);
  });

  test('has processes with fixed ids, which reach no other process', async () => {
    expect(await outputOf('processes')).toBe('101 of 100, 101 got 9, init -1');
  });

  test('draws random bytes from the seed', async () => {
    const [one, again, other] = await Promise.all(
      [1, 1, 2].map((seed) => outputOf('chance', seed)),
    );
    expect(again).toBe(one);
    expect(other).not.toBe(one);
  });

  test("sees its client's address, and echoes more than its sockets hold in one step", async () => {
    await using server = await scene('echo');
    expect(server.last()).toMatchObject({ kind: 'listening', value: 7 });
    const bytes = Buffer.alloc(5_000_000, 'abcdefg');
    server.step({
      kind: 'open',
      connection: 1,
      argument: 7,
      address: '10.0.0.9',
      clientPort: 40_000,
    });
    server.step({ kind: 'data', connection: 1, bytes });
    expect(server.bytesOf('sent').equals(bytes)).toBe(true);
    server.step({ kind: 'end', connection: 1 });
    expect(server.run()).toBe('10.0.0.9:40000');
    expect(server.last()).toMatchObject({ kind: 'exited', value: 3 });
  });

  test.each([
    ['pause', 'refused', /^waits in (system call \d+|a call)$/],
    ['dial', 'refused', /^connects to another server$/],
    ['shell', 'refused', /^runs a shell command$/],
    ['spin', 'busy', /^$/],
    ['crash', 'killed', /^$/],
  ])('that does %s is reported as %s', async (name, kind, text) => {
    await using server = await scene(name);
    expect(server.last()?.kind).toBe(kind);
    expect(server.last()?.bytes.toString()).toMatch(text);
  });

  test('leaves no process, shared memory segment or folder', async () => {
    const server = await scene('family');
    expect(processesIn(server.folder)).toHaveLength(3);
    expect(readFileSync('/proc/sysvipc/shm', 'utf8')).not.toContain(String(0x64_73_70_74));
    server.step({ kind: 'kill' });
    expect(processesIn(server.folder)).toHaveLength(1);
    server.step({ kind: 'start' });
    await server[Symbol.asyncDispose]();
    expect([processesIn(server.folder), existsSync(server.folder)]).toEqual([[], false]);
  });

  test("must be loaded by glibc's dynamic linker", () => {
    const built = (...flags: readonly string[]): string | undefined => {
      compile('-o', `${scenes}-other`, ...flags);
      return whyUnsteppable(`${scenes}-other`);
    };
    expect(whyUnsteppable(scenes)).toBeUndefined();
    expect(built('-static')).toBe('it is linked statically');
    expect(built('-Wl,--dynamic-linker=/lib/ld-musl-x86_64.so.1')).toMatch(/musl/);
    expect(whyUnsteppable('bin/dsp.js')).toBe('it is a script');
    expect(whyUnsteppable('package.json')).toBe('it is not a 64-bit Linux program');
  });
});
