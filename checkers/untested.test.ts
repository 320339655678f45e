import { expect, test } from 'vitest';
import { maelstromWorkloads } from '../workloads/maelstrom/registry.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import type { RecordedEntry } from './check-history.ts';
import { inputOf } from './input.fixture.ts';
import { messagesFrom } from './messages.ts';

const operation =
  (type: 'ok' | 'fail') =>
  (f: string, node = 'n0', value: unknown = []) =>
    [
      { process: 0, type: 'invoke', f, value },
      { process: 0, type, f, value, node },
    ] as RecordedEntry[];
const ok = operation('ok');
const failed = operation('fail');
const finalReads: RecordedEntry[] = [
  { process: 'phase', type: 'info', f: 'final-reads', value: {} },
];
const write = ['append', 1, 7];
const read = ['r', 1, [7]];

function resultOf(workload: string, entries: readonly RecordedEntry[][]) {
  const checks = maelstromWorkloads[`maelstrom-${workload}`]!.checks({});
  const { options = {} } = checks.find(({ checker }) => checker === 'messages')!;
  return messagesFrom(options).check(inputOf(entries.flat()), defaultBudget);
}

const unreadNode = [ok('read', 'n1'), finalReads, ok('read'), failed('read', 'n1')];

test.each([
  [
    'lin-kv',
    'no compare-and-set succeeded in 1 attempt',
    [ok('write'), failed('compare-and-set')],
    ok('compare-and-set'),
  ],
  ['kafka', 'no assign succeeded in 1 attempt', [ok('send'), failed('assign')], ok('assign')],
  ['broadcast', 'no final read succeeded on n1', unreadNode, ok('read', 'n1')],
  ['pn-counter', 'no final read succeeded on n1', unreadNode, ok('read', 'n1')],
  [
    'unique-ids',
    'no operation succeeded on n1',
    [ok('generate'), failed('generate', 'n1')],
    ok('generate', 'n1'),
  ],
  [
    'txn-list-append',
    'none of 1 transaction read what another one wrote',
    [ok('txn', 'n0', [write, read])],
    ok('txn', 'n0', [read]),
  ],
])('%s is unknown as long as %s', (workload, summary, entries, success) => {
  expect(resultOf(workload, entries)).toMatchObject({ verdict: { reason: 'vacuous' }, summary });
  expect(resultOf(workload, [...entries, success])).toMatchObject({
    verdict: { verdict: 'valid' },
  });
});

test('a follower in lin-kv may refuse every request', () => {
  expect(resultOf('lin-kv', [ok('read'), failed('read', 'n1')])).toMatchObject({
    verdict: { verdict: 'valid' },
  });
});

test("counts messages per operation with and without the clients' messages", async () => {
  const value = { clients: 4, servers: 7, dropped: 1 };
  const counts: RecordedEntry[] = [{ process: 'phase', type: 'info', f: 'messages', value }];
  expect(await resultOf('lin-kv', [ok('write'), ok('read'), counts])).toMatchObject({
    summary:
      '3.5 messages per operation between servers (7 in total), 5.5 including clients; 1 dropped',
    figures: { messagesPerOperation: 3.5, messagesPerOperationWithClients: 5.5 },
  });
});
