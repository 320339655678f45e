import { expect, test } from 'vitest';
import type { RecordedEntry } from '../check-history.ts';
import { check, client, nemesis, phase, times, verdict } from './history.fixture.ts';

const reads = times(30, client(0, 'read', 'ok'));
const attempts = (f: string, ok: number, failed: number, error = 'LOADING') => [
  ...times(ok, client(1, f, 'ok')),
  ...times(failed, client(1, f, 'fail', error)),
];
const load = (...groups: readonly (readonly RecordedEntry[])[]) => [
  ...phase('load'),
  ...reads,
  ...groups.flat(),
  ...phase('heal'),
];

test('a few writes of many prove nothing, however many succeed after the load', async () => {
  expect(await check(load(attempts('write', 3, 87)), attempts('write', 50, 0))).toMatchObject({
    verdict: { verdict: 'unknown', reason: 'vacuous' },
    summary: expect.stringMatching(
      /^only 3 of 90 writes succeeded under load \(mostly: LOADING\)/,
    ) as string,
  });
});

test('a few of a few are enough, and so are many of very many', async () => {
  expect(await verdict(load(attempts('write', 3, 1)))).toBe('valid');
  expect(await verdict(load(attempts('write', 10, 1000)))).toBe('valid');
});

test('writes after the last fault do not count', async () => {
  const fault = [...nemesis('start', 'ok'), ...attempts('write', 0, 30), ...nemesis('stop', 'ok')];
  expect((await check(load(fault, attempts('write', 50, 0)))).summary).toContain(
    'none of 30 writes succeeded before or during the faults',
  );
  expect(await verdict(load(fault, attempts('write', 50, 0), fault))).toBe('valid');
});

test('a kind that hardly ever succeeds is not hidden by one that may be a read', async () => {
  const { summary } = await check(load(attempts('balance', 90, 0), attempts('deposit', 3, 87)));
  expect(summary).toContain('only 3 of 90 deposit operations succeeded');
});

const withValue = (value: unknown) => (entry: RecordedEntry) => ({ ...entry, value });

test('transactions that only read are not writes', async () => {
  const transactions = (step: string, ok: number, failed: number) =>
    attempts('txn', ok, failed).map(withValue([[step, 'x', 1]]));
  expect(await verdict(load(transactions('r', 50, 0), transactions('w', 1, 15)))).toBe(
    'unknown (vacuous)',
  );
});

test('lost comparisons and held locks are results, not failures', async () => {
  expect(await verdict(load(attempts('acquire', 2, 90, 'held by another client')))).toBe('valid');
  expect(await verdict(load(attempts('cas', 2, 90, 'mismatch')))).toBe('valid');
});

test('failures during a fault weigh less', async () => {
  const outage = [
    ...nemesis('start', 'ok'),
    ...attempts('write', 0, 200, 'not-connected'),
    ...nemesis('stop', 'ok'),
  ];
  expect(await verdict(load(attempts('write', 5, 0), outage))).toBe('valid');
  expect(await verdict(load(attempts('write', 4, 0), outage))).toBe('unknown (vacuous)');
  expect(await verdict(load(attempts('write', 9, 40), outage))).toBe('unknown (vacuous)');
});
