import { expect, test } from 'vitest';
import { seededRandom } from '../../../../src/core/random.ts';
import type { CheckInput } from '../../../../src/core/seams/checker.ts';
import { meterOf } from '../../../meter.ts';
import { simulate } from '../../database.fixture.ts';
import { rwRegisterFrom } from '../checker.ts';
import { isSerial } from './replay.ts';
import { readTransactions } from '../../read-transactions.ts';
import { registerTransactions } from '../registers.ts';

const budget = { timeMsMax: 60_000, memoryBytesMax: 2 ** 30 };
const database = {
  clients: 20,
  keys: 10,
  mopsMax: 4,
  writesPerKey: 32,
  shape: 'register',
} as const;

const historyOf = (answersLate: boolean) =>
  simulate(
    { ...database, transactions: 4000, isolation: 'strict-serializable', answersLate },
    seededRandom('serial order'),
  );

test.each([false, true])(
  'a long right history is proven, though no read shows the order of its writes (late answers: %s)',
  async (answersLate) => {
    const checked = rwRegisterFrom({}).check({ history: historyOf(answersLate) } as never, budget);
    expect((await checked).verdict).toEqual({ verdict: 'valid' });
  },
);

test('an order counts only if every read fits it', () => {
  const txns = readTransactions(historyOf(false), registerTransactions, meterOf(budget));
  const known = new Uint8Array(txns.count).fill(1);
  const backwards = Int32Array.from({ length: txns.count }, (_, i) => txns.count - 1 - i);
  expect(isSerial(txns, known, backwards, 0)).toBe(false);
});

test('dependencies that are only counted are as many as the graph has', async () => {
  const input = { history: historyOf(true) } as CheckInput;
  const counted = await rwRegisterFrom({}).check(input, budget);
  const inGraph = await rwRegisterFrom({ consistency: 'read-committed' }).check(input, budget);
  expect(counted.figures?.['dependencies']).toBeGreaterThan(4000);
  expect(counted.figures).toEqual(inGraph.figures);
});
