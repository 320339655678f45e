import { expect, test } from 'vitest';
import type { IsolationCycle } from '../../../src/core/findings/isolation.ts';
import { judged, overlapping } from '../check.fixture.ts';

const inTurn = (transactions: readonly string[]) =>
  overlapping(transactions.flatMap((mops, at) => [`${at} ok: ${mops}`, `${at}`]));

const chain = Array.from({ length: 20 }, (_, at) => `r k${at} [1], append k${at + 1} 1`);
const lost = ['append x 18, append k0 1', ...chain, 'r k20 [1], r x []'];

test('a lost append has a proof of two transactions, and keeps its type and cycle', async () => {
  const { summary, findings } = await judged('list-append', inTurn(lost), {
    consistency: 'strict-serializable',
  });
  expect(summary).toMatch(/^lost append: T42 read key "x" without 18, which T0 had appended /);
  expect(findings[0]).toMatchObject({ type: 'G-single-item', entries: [42, 0] });
  const { steps, shortProof } = findings[0]!.details as IsolationCycle;
  expect([steps.length, shortProof?.length]).toEqual([22, 2]);
});

test('a level without real time needs the whole cycle', async () => {
  const { findings } = await judged('list-append', inTurn(lost), { consistency: 'serializable' });
  expect(findings[0]!.details).not.toHaveProperty('shortProof');
});

test('an append that some read shows is missed, not lost', async () => {
  const { summary } = await judged('list-append', inTurn([...lost, 'r x [18]']), {
    consistency: 'strict-serializable',
  });
  expect(summary).toMatch(/^missed append: T42/);
});

test('incompatible lists are reported by where they diverge', async () => {
  const forked = ['append x 1', 'append x 2', 'append x 3', 'r x [1,2]', 'r x [1,3]'];
  expect((await judged('list-append', inTurn(forked))).summary).toContain(
    'key "x" forks after 1, where T8 read 3 (appended by T4) and T6 read 2 (appended by T2)',
  );
});
