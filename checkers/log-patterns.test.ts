import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { defaultBudget, type NodeLog } from '../src/core/seams/checker.ts';
import { traceOf } from '../src/core/model/trace.ts';
import { phaseProcess, type Entry } from '../src/core/history/entry.ts';
import { historyOf } from './linearizability/histories.fixture.ts';
import { logPatternsFrom } from './log-patterns.ts';

const wrote = (...lines: readonly string[]): NodeLog[] => [
  { node: 'n1', file: 'stdout.log', lines: [''] },
  { node: 'n2', file: 'stderr.log', lines },
];

const mark = (f: string, value: unknown = null): Entry => ({
  index: 0,
  timeNs: 0,
  process: phaseProcess,
  type: 'info',
  f,
  value,
});

const checked = (
  logs: readonly NodeLog[] | undefined,
  options = {},
  marks: readonly Entry[] = [mark('load')],
) =>
  logPatternsFrom(options).check(
    {
      history: historyOf(marks),
      trace: traceOf([]),
      nodes: [],
      ...(logs === undefined ? {} : { logs: () => logs }),
    },
    defaultBudget,
  );

describe('log-patterns', () => {
  test('a line that matches is a violation, with node, file and line', () => {
    expect(checked(wrote('all is well', 'PANIC: no space'))).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'safety' },
      summary: 'node n2 wrote on line 2 of stderr.log: PANIC: no space',
      findings: [{ type: 'log-pattern', details: { node: 'n2', line: 2 } }],
    });
  });

  test.each([
    'panic: runtime error: index out of range [3] with length 3',
    '{"level":"panic","msg":"failed to recover v3 backend from snapshot"}',
    "thread 'main' panicked at src/main.rs:2:5:",
    '2026-12-17 08:04:08.542 UTC [13128] PANIC:  could not write to file "pg_wal/xlogtemp.1"',
    'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory',
    '# A fatal error has been detected by the Java Runtime Environment:',
    'FATAL: assertion failed',
    "server: log.c:10: append: Assertion `size > 0' failed.",
    '=== ASSERTION FAILED ===',
    'AssertionError [ERR_ASSERTION]: balance must not be negative',
    '{"level":50,"err":{"type":"AssertionError","message":"negative balance"}}',
    "request failed: AssertionError('negative balance')",
    'libc++abi: terminating due to uncaught exception of type std::bad_alloc',
  ])('a crash is found: %s', (line) => {
    expect(checked(wrote(line))).toMatchObject({ verdict: { verdict: 'invalid' } });
  });

  test.each([
    // PostgreSQL refuses a session while it starts, or because of a user's error.
    '2026-12-17 08:04:09.541 UTC [13164] FATAL:  the database system is starting up',
    '2026-12-17 08:04:09.541 UTC [13164] FATAL:  terminating connection due to administrator command',
    '2026-12-17 08:04:09.259 UTC [13011] LOG:  server process (PID 13141) was terminated by signal 9: Killed',
    // Services log what their drivers report: pg, pino, JDBC, pgx and mysql2.
    "  severity: 'FATAL',",
    '{"level":50,"err":{"severity":"FATAL","code":"57P03"},"msg":"request failed"}',
    'org.postgresql.util.PSQLException: FATAL: terminating connection due to administrator command',
    'failed to connect: server error: FATAL: the database system is starting up (SQLSTATE 57P03)',
    '  fatal: true,',
    '{"code":"PROTOCOL_CONNECTION_LOST","fatal":true}',
    'Error: Cannot enqueue Query after fatal error.',
    // Redis after a kill.
    '# !!! Warning: short read while loading the AOF file !!!',
    'no panicking here',
    'a non-fatal error',
    '    at new AssertionError (node:internal/assert/assertion_error:452:5)',
    '    except AssertionError:',
    'started with --on-panic=restart panic=abort --fatal-errors',
  ])('a line that a correct server writes is not: %s', (line) => {
    expect(checked(wrote(line))).toMatchObject({ verdict: { verdict: 'valid' } });
  });

  test.each([
    'WARN a timer was late; this is not fatal',
    'FATAL: cannot reach the primary, giving up',
    '{"level":"fatal","msg":"lost the lease"}',
    'fatal error: none',
  ])('a word decides nothing, unless a pattern names it: %s', (line) => {
    expect(checked(wrote(line))).toMatchObject({ verdict: { verdict: 'valid' } });
    expect(checked(wrote(line), { patterns: 'fatal' })).toMatchObject({
      verdict: { kind: 'safety' },
    });
  });

  test('many crashes hide no panic', () => {
    const lines = [...Array.from({ length: 30 }, () => 'Segmentation fault'), 'panic: bad index'];
    expect(checked(wrote(...lines))).toMatchObject({
      verdict: { kind: 'safety' },
      summary: expect.stringMatching(/panic: bad index$/),
    });
  });

  test.each([
    ['py-log', 'AssertionError: negative balance'],
    ['java-assert', 'java.lang.AssertionError: negative balance'],
    [
      'rust-unwrap',
      "thread 'main' (_) panicked at r.rs:_: called `Option::unwrap()` on a `None` value",
    ],
    ['etcd-db-zap', 'failed to open database: invalid database'],
    ['redis-panic', 'Guru Meditation: DEBUG PANIC called at Unix time _ debug.c:_'],
  ])('titles %s by its messages, without stack frames, and reads on', (name, ...titles) => {
    const path = new URL(`../test/fixtures/crashes/${name}.txt`, import.meta.url);
    const lines = [...readFileSync(path, 'utf8').split('\n'), 'panic: later'];
    expect(checked(wrote(...lines))).toMatchObject({
      findings: [...titles, 'panic: later'].map((title) => ({ title })),
    });
  });

  test('colours do not hide a word, and are not in the summary', () => {
    const coloured = wrote('\u001b[31mpanic: index out of range\u001b[0m', 'dis\u001b[1mk full');
    expect(checked(coloured)).toMatchObject({
      verdict: { verdict: 'invalid' },
      summary: 'node n2 wrote on line 1 of stderr.log: panic: index out of range',
    });
    expect(checked(coloured, { patterns: ['disk full'] })).toMatchObject({
      findings: [{ details: { line: 2 } }],
    });
  });

  test('custom patterns replace the default ones', () => {
    const options = { patterns: ['torn (page|block)'] };
    expect(checked(wrote('panic', 'a torn block'), options)).toMatchObject({
      summary: 'node n2 wrote on line 2 of stderr.log: a torn block',
    });
    expect(checked(wrote('E1234'), { patterns: 'E\\d+' })).toMatchObject({
      findings: [{ title: '_' }],
    });
    expect(logPatternsFrom(options).spec).toEqual({ checker: 'log-patterns', options });
    for (const patterns of [['('], [], [3]])
      expect(() => logPatternsFrom({ patterns })).toThrow('must be regular expressions');
  });

  test('a crash counts from the first line, and a custom pattern from the load', () => {
    const logs = wrote('panic: bad index', 'ready');
    const marks = [mark('load', { logLines: { n2: { 'stderr.log': 2 } } })];
    expect(checked(logs, {}, marks)).toMatchObject({ findings: [{ details: { line: 1 } }] });
    expect(checked(logs, { patterns: 'panic' }, marks)).toMatchObject({ findings: [] });
  });

  test('nodes that never had load are not judged', () => {
    const dying = wrote('FATAL: unknown option --foo');
    for (const marks of [[], [mark('set-up')]])
      expect(checked(dying, {}, marks)).toMatchObject({
        verdict: { verdict: 'unknown', reason: 'vacuous' },
        findings: [],
      });
  });

  test('nodes that wrote nothing reported no crash', () => {
    for (const logs of [[], wrote('')])
      expect(checked(logs)).toMatchObject({ verdict: { verdict: 'valid' } });
  });

  test('a history outside the folder of its run is unknown', () => {
    expect(checked(undefined)).toMatchObject({
      verdict: { verdict: 'unknown', reason: 'vacuous' },
    });
  });
});

const responded = (status: number): Entry[] => [
  mark('load'),
  { ...mark('pay'), process: 0, type: 'invoke', index: 1 },
  { ...mark('pay'), process: 0, type: 'fail', requests: [`POST /pay → ${status}`] },
];

describe('a logged AssertionError', () => {
  const line = 'AssertionError [ERR_ASSERTION]: coupon 17 is used up';

  test('is one warning if requests were refused and the node lives', () => {
    expect(checked(wrote(line, line), {}, responded(422))).toMatchObject({
      verdict: { verdict: 'valid' },
      findings: [{ type: 'caught-assertion', kind: 'note', warning: true }],
    });
  });

  test.each([
    ['no request was refused', {}, responded(500)],
    ['another got a 500 without a fault', {}, [...responded(422), ...responded(500)]],
    ['the node exited', {}, [...responded(422), mark('node-exited', { node: 'n2' })]],
    ['the options name it', { patterns: 'AssertionError' }, responded(422)],
  ])('is a violation if %s', (_, options, marks) => {
    expect(checked(wrote(line), options, marks)).toMatchObject({
      verdict: { kind: 'safety' },
    });
  });

  test.each([
    ['a worker process', ['/srv/a.js:1', 'check();', '^', '', line, '', 'Node.js v24.1.0']],
    ['a thread', ['Exception in thread Thread-1:', 'AssertionError: coupon 17 is used up']],
  ])('is a violation if %s has died of it', (_, lines) => {
    expect(checked(wrote(...lines), {}, responded(422))).toMatchObject({
      verdict: { kind: 'safety' },
    });
  });
});

test.each([
  ['panic: the broker is gone', 'restarted', 'valid'],
  ['panic: the broker is gone', undefined, 'invalid'],
  ['panic: checksum mismatch', 'restarted', 'invalid'],
  ['AssertionError: negative balance', 'restarted', 'invalid'],
])('"%s" before an exit with the outcome %s is %s', (line, outcome, verdict) => {
  const roles = [{ name: 'api', nodes: ['n2'], servesClients: true }];
  const marks = [
    mark('load', { roles }),
    mark('node-exited', { node: 'n2', error: line, outcome }),
  ];
  expect(checked(wrote(line), {}, marks)).toMatchObject({ verdict: { verdict }, findings: [{}] });
});
