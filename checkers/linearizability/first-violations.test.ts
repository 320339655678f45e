import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { History } from '../../src/core/history/entry.ts';
import { scaled } from '../../test/support/size.ts';
import { check } from './check.fixture.ts';
import { linearizable } from './checker.ts';
import { historyFrom, historyFromTape, sideBySide, tapes } from './histories.fixture.ts';

/** The invocations of the operations that cannot return, in the order of the findings. */
const blockedIn = async (history: History, engine: 'dsp' | 'porcupine'): Promise<number[]> => {
  const checker = linearizable('cas-register', { engine, counterexamples: false });
  return (await check(checker, history)).findings.map(({ entries }) => entries[0]!);
};

test('lost writes that only the final reads reveal do not hide an earlier stale read', async () => {
  const lostKeys = ['a', 'b', 'c', 'd'];
  const write = (key: string): string[] => [`0 invoke ${key}:write 1`, `0 ok ${key}:write 1`];
  const readNothing = (key: string): string[] => [`1 invoke ${key}:read`, `1 ok ${key}:read null`];
  // Each value is written twice, because unique values are checked without a search.
  const load = [...lostKeys, 'stale'].flatMap((key) => write(key).concat(write(key)));
  const history = historyFrom([...load, ...['stale', ...lostKeys].flatMap(readNothing)]);
  const { findings } = await check(linearizable('cas-register'), history);
  expect(findings.map(({ summary }) => /key (\S+):/.exec(summary)?.[1])).toEqual([
    'stale',
    'a',
    'b',
  ]);
});

test('both engines list the same earliest violations when many keys have one', async () => {
  const options = { operationsMax: 10, processes: 3, lieEvery: 3, values: 3 };
  const keys = fc.array(tapes(100), { minLength: 10, maxLength: 10 });
  let withThree = 0;
  for (const keyTapes of await fc.sample(keys, { numRuns: scaled(500), seed: 1 })) {
    const parts = keyTapes.map((tape) => historyFromTape('cas-register', tape, options));
    const history = sideBySide(parts);
    const expected = await blockedIn(history, 'porcupine');
    expect(await blockedIn(history, 'dsp')).toEqual(expected);
    if (expected.length === 3) withThree++;
  }
  expect(withThree).toBeGreaterThan(scaled(100));
});
