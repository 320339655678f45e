import { describe, expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { makeChecker } from '../registry.ts';

/** The findings for snapshots of one group of registers; each has a timestamp and the values. */
async function found(...read: readonly (readonly [number, readonly unknown[]])[]) {
  const entries = read.flatMap(([time, values]) =>
    (['invoke', 'ok'] as const).map((type) => ({
      process: 0,
      type,
      f: 'read',
      key: 'x',
      value: type === 'ok' ? [time, values] : null,
    })),
  );
  const result = await checkHistory(makeChecker({ checker: 'snapshots' }), entries);
  return result.findings.map(({ type }) => type);
}

describe('snapshots', () => {
  test('of any times, read in any order, are states that follow each other', async () => {
    expect(
      await found([50, [7, 7]], [20, [null, null]], [60, [8, 8]], [50, [7, 7]], [55, [7, 7]]),
    ).toEqual([]);
  });

  test('that have a transaction in part are torn', async () => {
    expect(await found([50, [7, 7]], [60, [8, 7]])).toEqual(['torn-snapshot']);
    expect(await found([50, [7, null]])).toEqual(['torn-snapshot']);
  });

  test('of the same time are the same', async () => {
    expect(await found([50, [7, 7]], [60, [8, 8]], [50, [8, 8]])).toEqual([
      'unrepeatable-snapshot',
    ]);
  });

  test('of the same time are compared whole, however long their values are', async () => {
    const prefix = 'x'.repeat(100);
    expect(await found([50, [`${prefix}1`]], [50, [`${prefix}1`]])).toEqual([]);
    expect(await found([50, [`${prefix}1`]], [50, [`${prefix}2`]])).toEqual([
      'unrepeatable-snapshot',
    ]);
  });

  test('have no value again that another one had replaced', async () => {
    expect(await found([50, [7, 7]], [60, [8, 8]], [70, [7, 7]])).toEqual(['stale-snapshot']);
    expect(await found([50, [7, 7]], [60, [null, null]])).toEqual(['stale-snapshot']);
  });
});
