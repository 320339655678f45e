import { describe, expect, test } from 'vitest';
import { earlyCheck } from '../../../checkers/early.ts';
import type { Entry } from '../../core/history/entry.ts';
import { valid } from '../../core/findings/verdict.ts';
import { type Checker, defaultBudget } from '../../core/seams/checker.ts';
import { growingHistory } from './growing-history.ts';

const registers = earlyCheck({ checker: 'linearizable', options: { model: 'register' } })!;
const transactions = earlyCheck({ checker: 'list-append' })!;

function begin(checks = [registers], entriesMax = 100, everyKind = false) {
  const history = growingHistory(checks, defaultBudget, { entriesMax, everyKind });
  let index = 0;
  const add = (process: number, type: Entry['type'], f: string, value: unknown, key = 1) =>
    history.add({ index, timeNs: index++, process, type, f, value, key });
  return {
    add,
    /** A whole operation. */
    do(f: string, value: unknown, key = 1) {
      add(0, 'invoke', f, f === 'read' ? null : value, key);
      add(0, 'ok', f, value, key);
    },
    found: async () => (await Array.fromAsync(history.judge())).map(({ summary }) => summary),
  };
}

describe('a history that grows', () => {
  test('has its violation reported once, at the response that proves it', async () => {
    const history = begin();
    history.do('write', 1);
    history.do('write', 2);
    history.add(1, 'invoke', 'read', null);
    expect(await history.found()).toEqual([]);
    history.add(1, 'ok', 'read', 1);
    expect(await history.found()).toEqual([expect.stringContaining('stale read')]);
    history.do('read', 1);
    expect(await history.found()).toEqual([]);
  });

  test('has each kind of violation reported once, if all are wanted', async () => {
    const history = begin([registers], 100, true);
    for (const value of [1, 2]) history.do('write', value);
    history.do('read', 1);
    expect(await history.found()).toEqual([expect.stringContaining('stale read')]);
    history.do('read', 1);
    expect(await history.found()).toEqual([]);
    history.do('read', 7);
    expect(await history.found()).toEqual([expect.stringContaining('impossible read')]);
  });

  test('has no violation if an open operation explains the response', async () => {
    const history = begin();
    history.do('write', 1);
    history.add(1, 'invoke', 'write', 2);
    history.do('read', 2);
    expect(await history.found()).toEqual([]);
  });

  test('is judged as a whole by a check that spans keys', async () => {
    const history = begin([transactions]);
    history.do('txn', [['append', 'x', 1]], 1);
    history.do('txn', [['r', 'x', []]], 2);
    expect(await history.found()).toHaveLength(1);
  });

  test('is not judged any more where it was too long to be kept', async () => {
    for (const [entriesMax, violations] of [
      [6, 1],
      [5, 0],
    ] as const) {
      const history = begin([registers], entriesMax);
      history.do('write', 1);
      history.do('write', 2);
      history.do('write', 1, 2);
      history.do('read', 1);
      expect(await history.found()).toHaveLength(violations);
    }
  });
});

/** The number of entries that a check reads in a sweep that uses one key. */
async function entriesJudged(steps: number, entriesPerStep: number, throws = false) {
  let judged = 0;
  const checker: Checker = {
    name: 'counting',
    description: '',
    check({ history: { entries } }) {
      judged += entries.length;
      if (throws) throw new Error('malformed');
      return { checker: 'counting', verdict: valid, summary: '', findings: [] };
    },
  };
  const history = growingHistory([{ ...registers, checker }], defaultBudget);
  for (let step = 0; step < steps; step++) {
    for (let index = 0; index < entriesPerStep; index++)
      history.add({ index, timeNs: 0, process: 0, type: 'ok', f: 'read', value: 1 });
    await Array.fromAsync(history.judge({ isAwaited: true }));
  }
  return judged;
}

test('a short sweep is judged after every step, and a long one with linear work', async () => {
  expect(await entriesJudged(30, 1)).toBe((30 * 31) / 2);
  expect(await entriesJudged(200, 1000)).toBeLessThan(12 * 200 * 1000);
});

test('a check that throws does not end the sweep, and is not awaited again', async () => {
  expect(await entriesJudged(3, 1, true)).toBe(1);
});
