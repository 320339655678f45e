import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type ExcusingCause, isExcusedBy } from '../core/faults/excuses.ts';
import { readExit } from './crash-line.ts';

const recorded = (name: string): string =>
  readFileSync(`test/fixtures/crashes/${name}.txt`, 'utf8');
const noSpace = 'write wal: no space left on device\n';

test.each<[ExcusingCause, string, string, boolean]>([
  ['full-disk', 'exit code 1', `${noSpace}shutting down\n`, true],
  ['full-disk', 'SIGABRT', noSpace, true],
  ['full-disk', 'exit code 2', `panic: ${noSpace}\ngoroutine 1 [running]:\n`, true],
  ['full-disk', 'exit code 1', 'lost the lease\n', false],
  ['full-disk', 'SIGSEGV', noSpace, false],
  ['full-disk', 'SIGBUS', noSpace, false],
  ['full-disk', 'exit code 139', noSpace, false],
  ['full-disk', 'SIGABRT', noSpace + recorded('c-assert'), false],
  ['full-disk', 'exit code 2', noSpace + recorded('go-nil'), false],
  ['full-disk', 'exit code 1', noSpace + recorded('py-key'), false],
  ['full-disk', 'exit code 1', noSpace + recorded('node-throw'), false],
  ['io-error', 'exit code 1', '', true],
  ['io-error', 'SIGBUS', '', true],
  ['io-error', 'SIGSEGV', recorded('redis-assert'), true],
  ['io-error', 'SIGSEGV', recorded('redis-segfault'), false],
  ['hung-disk', 'SIGABRT', '', true],
  ['hung-disk', 'SIGBUS', '', false],
  ['damage', 'exit code 2', recorded('etcd-db-zap'), true],
  ['damage', 'SIGSEGV', '', true],
  ['failed-start', 'exit code 1', recorded('node-throw'), true],
  ['failed-start', 'SIGABRT', recorded('c-assert'), false],
])('%s and %s (case %#)', (cause, how, stderr, isExcused) => {
  expect(isExcusedBy(cause, readExit(how, [stderr, '']).crash)).toBe(isExcused);
});
