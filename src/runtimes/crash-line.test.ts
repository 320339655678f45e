import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { messageTitle } from '../core/text/log-message.ts';
import { crashLineIn } from './crash-line.ts';

const recorded = (name: string): string =>
  readFileSync(new URL(`../../test/fixtures/crashes/${name}.txt`, import.meta.url), 'utf8');

const handled =
  'Error: connect ECONNREFUSED\nlisten failed: address already in use\nFATAL: retrying\n';
const status = 'exit code 1';

describe('the recorded crash of a real server has its message as title', () => {
  test.each([
    ['node-throw', status, "TypeError: Cannot read properties of undefined (reading 'size')"],
    ['node-reject', status, 'UnhandledPromiseRejection: "boom".'],
    ['node-string', status, 'boom'],
    ['node-oom', 'SIGABRT', /^FATAL ERROR: Reached heap limit .* out of memory$/],
    ['py-key', status, "KeyError: '_'"],
    ['go-nil', 'exit code 2', /^panic: runtime error: invalid memory .* dereference$/],
    ['go-dead', 'exit code 2', 'fatal error: all goroutines are asleep - deadlock!'],
    ['java-cause', status, 'Caused by: java.io.IOException: bad record at _ java.lang.Object@_'],
    [
      'rust-unwrap',
      'exit code 101',
      /panicked at r\.rs:_: called `Option::unwrap\(\)` on a `None`/,
    ],
    ['c-assert', 'SIGABRT', "ca: a.c:_: main: Assertion `c>_' failed."],
    ['cpp', 'SIGABRT', /'std::out_of_range' what\(\): vector::_M_range_check/],
    ['pg-panic', 'SIGABRT', 'PANIC: could not open file "global/pg_control": Permission denied'],
    ['redis-segfault', 'SIGSEGV', 'Redis _ crashed by signal: _, si_code: _'],
    ['redis-assert', 'SIGABRT', "=== ASSERTION FAILED === ==> debug.c:_ '_ == _' is not true"],
    ['redis-panic', 'SIGABRT', 'Guru Meditation: DEBUG PANIC called at Unix time _ debug.c:_'],
    ['etcd-wal-zap', status, 'discovery failed: walpb: crc mismatch'],
    ['etcd-wal-capnslog', status, 'C | etcdmain: walpb: crc mismatch'],
    ['etcd-db-zap', 'exit code 2', 'panic: failed to open database'],
  ])('%s, also after errors that it handled', (name, how, title) => {
    const line = crashLineIn([recorded(name), ''], how)!;
    expect(messageTitle(line)).toEqual(
      typeof title === 'string' ? title : expect.stringMatching(title),
    );
    expect(crashLineIn([handled + recorded(name), handled], how)).toBe(line);
  });
});

test('finds a crash report on stdout', () => {
  expect(crashLineIn(['a warning\n', recorded('redis-segfault')], 'SIGSEGV')).toMatch('crashed by');
});

test('quotes the last line of a server that gives up in its own words', () => {
  const earlier = `Error: handled\n${'serving\n'.repeat(3)}`;
  expect(crashLineIn([`${earlier}lease lost\n`, 'GET /\n'], status)).toBe('lease lost');
  expect(crashLineIn([recorded('go-fatal'), ''], status)).toMatch(/lost the lease, giving up$/);
  expect(crashLineIn(['cannot renew\nbye\n', ''], status)).toBe('cannot renew … bye');
});

test('blames no handled error for a signal, and no access log for an exit', () => {
  expect(crashLineIn([recorded('py-key'), ''], 'SIGSEGV')).toBeUndefined();
  expect(crashLineIn([`panic: recovered\n${'ok\n'.repeat(20)}`], 'SIGKILL')).toBeUndefined();
  expect(crashLineIn(['', 'GET /a\n'], status)).toBeUndefined();
});
