import { tmpdir } from 'node:os';
import { expect, test } from 'vitest';
import type { ProgramRun } from '../../core/model/observed-start.ts';
import { exitedServersOf } from './exited-servers.ts';
import { refusalOf, type ScriptOutcome } from './refusal.ts';
import { serversAmong } from './servers.ts';
import { logOf, traceOf } from './trace.fixture.ts';

const bind = (pid: number, port: number, result = '0'): string =>
  `${pid} bind(4<socket:[${pid}]>, {sin_port=htons(${port})}, 16) = ${result}\n`;

const launch = (pid: number, line: string): string => {
  const words = line.split(' ').map((word) => `"${word}"`);
  return `1 fork() = ${pid}\n${pid} execve(${words[0]}, [${words.join(', ')}], []) = 0\n`;
};

/** Process 2 ends as given, and then a server starts at port 8001. */
function outcomeOf(line: string, calls: string, end: string): ScriptOutcome {
  const trace = [
    '1 execve("/bin/sh", ["sh"], []) = 0\n',
    `${launch(2, line)}${calls}2 +++ ${end} +++\n`,
    `${launch(3, 'kv serve --port 8001')}${bind(3, 8001)}`,
  ];
  const { runs, originals } = logOf([traceOf(trace.join(''))]);
  const servers = serversAmong(runs, new Map([['3', 'tcp']]));
  const script = { folder: '/p', root: '', command: [], environment: new Map(), originals };
  const exited = exitedServersOf(runs, servers);
  return { ...script, runs, servers, exited, lastLines: [], blocked: [], withheld: [] };
}

test.each([
  ['a member before it listens', 'kv serve --port 8002', '', 'exited with 1', [true]],
  ['a member without an error', 'kv serve --port 8002', bind(2, 8002), 'exited with 0', [true]],
  ['a member on a used port', 'kv serve --port 1', bind(2, 8001, '-1'), 'exited with 1', [true]],
  ['another server in a crash', 'db', bind(2, 5000), 'killed by SIGSEGV', [true]],
  ['another server that is stopped', 'db', bind(2, 5000), 'killed by SIGTERM', [false]],
  ['a server that is restarted', 'kv serve --init 1', bind(2, 8001), 'killed by SIGKILL', []],
  ['a first attempt', 'kv serve --port 8001', '', 'exited with 1', []],
  ["the server's client", 'kv status --port 8001', '', 'exited with 1', []],
  ['a probe of a port', 'probe', bind(2, 8001, '-1'), 'exited with 1', []],
])('the end of %s', (_, line, calls, end, failures) => {
  const outcome = outcomeOf(line, calls, end);
  expect(outcome.exited.map(({ isFailure }) => isFailure)).toEqual(failures);
  expect(refusalOf(outcome, 'up')?.message).toBe(
    failures[0] ? 'up started 2 servers, of which 1 exited' : undefined,
  );
});

function hintFor(facts: Partial<ScriptOutcome>, change: Partial<ProgramRun> = {}): unknown {
  const outcome = outcomeOf('tool', '', 'exited with 1');
  const runs = outcome.runs.with(1, { ...outcome.runs[1]!, ...change });
  return Reflect.get(refusalOf({ ...outcome, runs, servers: [], ...facts }, 'up')!, 'hint');
}

test('a refused call is to the outside, to a port without a server, or only a poll', () => {
  const hintAt = (host: string, port: number) => hintFor({ blocked: [{ host, port }] });
  expect(hintAt('example.com', 443)).toContain('the outside network');
  expect(hintAt('127.0.0.1', 8002)).toContain('nothing listened at 127.0.0.1:8002');
  expect(hintAt('127.0.0.1', 8001)).toBeUndefined();
});

test('a folder that cannot be renamed gets a hint, unless the program has copied it', () => {
  const unmoved = new Set([tmpdir()]);
  expect(hintFor({}, { unmoved })).toContain(`move ${tmpdir()} away`);
  expect(hintFor({}, { unmoved, status: 0 })).toBeUndefined();
});
