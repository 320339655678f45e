import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { titleOf, unclassified } from '../../src/core/findings/finding-title.ts';
import type { History } from '../../src/core/history/entry.ts';
import { scaled } from '../../test/support/size.ts';
import { anomaliesIn, isUnclassified, proofOf } from './anomalies.ts';
import { check } from './check.fixture.ts';
import { linearizable } from './checker.ts';
import { arbitraryCalls, linesOfCalls } from './few-values/histories.fixture.ts';
import {
  historyFrom,
  historyFromTape,
  operationsOf,
  sideBySide,
  tapes,
} from './histories.fixture.ts';
import { models } from './models/registry.ts';
import { candidateOperationsOf, problemOf } from './problem.ts';
import { relax } from './relax.ts';
import { wgl } from './wgl.ts';

const write = (value: number) => [`0 invoke write ${value}`, `0 ok write ${value}`];
const read = (value: number) => ['1 invoke read', `1 ok read ${value}`];
const swap = (from: number) =>
  ['invoke', 'ok'].map((type) => `1 ${type} compare-and-set [${from},9]`);
const staleReads = [...write(1), ...write(2), ...Array.from({ length: 50 }, () => read(1)).flat()];
/** Each read alone fits, but the second needs the two writes in the other order. */
const flipFlop = [
  '0 invoke write 3',
  '2 invoke write 4',
  '0 ok write 3',
  '2 ok write 4',
  '1 invoke read',
  '3 invoke read',
  '1 ok read 3',
  '3 ok read 4',
];

async function titlesOf(history: History, engine: 'dsp' | 'porcupine'): Promise<string[]> {
  const { findings } = await check(linearizable('cas-register', { engine }), history);
  return [...new Set(findings.map(titleOf))];
}

describe.each(['dsp', 'porcupine'] as const)('with the engine %s, stale reads', (engine) => {
  describe.each([
    ['impossible read', read(7)],
    ['impossible update', swap(7)],
    ['lost update', swap(1)],
    ['contradiction', flipFlop],
  ])('hide no %s', (title, later) => {
    test('of the same key', async () => {
      const history = historyFrom([...staleReads, ...later]);
      expect(await titlesOf(history, engine)).toEqual(['stale read', title]);
    });

    test('of a fifth key', async () => {
      const stale = historyFrom([...write(1), ...write(2), ...read(1)]);
      const last = historyFrom([...write(1), ...write(2), ...read(2), ...later]);
      const history = sideBySide([stale, stale, stale, stale, last]);
      expect(await titlesOf(history, engine)).toEqual(['stale read', title]);
    });
  });

  test('that only a search finds are reported behind a contradiction', async () => {
    // The unknown operation could write 1 if the register ever had 8.
    const hidden = ['5 invoke cas [8,1]', ...write(1), ...write(2), ...read(1)];
    const history = historyFrom([...flipFlop, ...hidden]);
    expect(await titlesOf(history, engine)).toEqual(['contradiction', 'stale read']);
  });

  test('are not reported for the correct reads after a wrong one', async () => {
    const history = historyFrom([...write(1), ...read(7), ...read(1), ...swap(1), ...read(9)]);
    expect(await titlesOf(history, engine)).toEqual(['impossible read']);
  });
});

const limits = { stepsMax: Infinity, memoryBytesMax: Infinity, deadlineMs: Infinity };

test.prop([tapes(120), fc.constantFrom('cas-register', 'kv' as const), fc.boolean()], {
  numRuns: scaled(3000),
})('the reference engine confirms every anomaly from its proof', (tape, family, unique) => {
  const options = { operationsMax: 14, processes: 3, lieEvery: 3, values: 4 };
  const history = historyFromTape(family, tape, { ...options, unique: unique && family !== 'kv' });
  const model = models[family]({});
  const problem = problemOf(model, candidateOperationsOf(model, operationsOf(history), false));
  for (const anomaly of anomaliesIn(problem))
    expect(wgl(relax(problem, proofOf(problem, anomaly)).problem, limits).kind).toBe(
      'not-linearizable',
    );
});

test('a violation that is predicted to have no title gets none', async () => {
  const model = models['cas-register']({});
  const checker = linearizable('cas-register', { failedIsEvidence: true });
  let predicted = 0;
  for (const calls of await fc.sample(arbitraryCalls(14, 3), { numRuns: scaled(4000), seed: 1 })) {
    const history = historyFrom(linesOfCalls(calls));
    const problem = problemOf(model, candidateOperationsOf(model, operationsOf(history), true));
    const outcome = wgl(problem, limits);
    if (outcome.kind !== 'not-linearizable') continue;
    if (!isUnclassified(problem, ~problem.events[outcome.furthestEvent]!)) continue;
    predicted++;
    expect(titleOf((await check(checker, history)).findings[0]!)).toBe(unclassified);
  }
  expect(predicted).toBeGreaterThan(scaled(200));
});
