import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { History } from '../src/core/history/entry.ts';
import type { Operation } from '../src/core/history/operation.ts';
import { nsPerMs } from '../src/core/time.ts';
import { scaled } from '../test/support/size.ts';
import { historyOfReference, judged, tapes, verdictOf } from './claims/reference.fixture.ts';
import { historyFrom, historyOf, operationsOf } from './linearizability/histories.fixture.ts';

const write = (value: number, outcome = 'ok'): string[] => [
  `${value} invoke write ${value}`,
  `${value} ${outcome} write ${value}`,
];
const read = (value: number | null): string[] => ['9 invoke read', `9 ok read ${value}`];
const stale = 'invalid (safety): stale-read';

/** Entries follow each other after 100 ms. */
const timed = (lines: readonly string[]): History =>
  historyOf(
    historyFrom(lines).entries.map((entry) =>
      Object.assign({}, entry, { timeNs: entry.index * 100 * nsPerMs }),
    ),
  );

test.for<[string, string[], string]>([
  ['a replaced value', [...write(1), ...write(2), ...read(1)], stale],
  ['nothing after a write', [...write(1), ...read(null)], stale],
  ['the latest value', [...write(1), ...write(2), ...read(2)], 'valid'],
  [
    'either side of an open write',
    [...write(1), '2 invoke write 2', ...read(2), ...read(1)],
    'valid',
  ],
  [
    'a write without a response',
    [...write(1, 'info'), ...read(1), ...write(2), ...read(1)],
    'valid',
  ],
  ['a value that a failed write left', [...write(1), ...write(2, 'fail'), ...read(1)], 'valid'],
  ['a value that was written again', [...write(1), ...write(2), ...write(1), ...read(1)], 'valid'],
  ['what is written again later', [...write(1), ...write(2), ...read(1), ...write(1)], stale],
  ['a swapped value', [...write(1), '2 invoke cas [1,2]', '2 ok cas [1,2]', ...read(1)], stale],
])('a read of %s', async ([, lines, verdict]) => {
  expect(await verdictOf('fresh-reads', lines)).toBe(verdict);
});

test('the age of a read counts from the first write that replaced its value', async () => {
  const history = timed([...write(1), ...write(2), ...write(3), ...read(1)]);
  expect(await judged('fresh-reads', history, { staleMsMax: 300 })).toMatchObject({
    verdict: { verdict: 'valid' },
    figures: { readsStale: 1, staleMsMax: 300 },
  });
  expect((await judged('fresh-reads', history, { staleMsMax: 299 })).summary).toBe(
    'client 9 read 1, 0.3 s after 2 had replaced it; the bound is 299 ms',
  );
});

test('reads that follow no write prove nothing', async () => {
  expect(await verdictOf('fresh-reads', [...read(null), ...write(1)])).toBe('unknown (vacuous)');
});

function isStaleByDefinition(operations: readonly Operation[], each: Operation): boolean {
  const writes = operations.filter(({ f, outcome }) => f === 'write' && outcome !== 'fail');
  const precedes = (a: Operation, b: Operation): boolean =>
    a.outcome === 'ok' && a.completeIndex! < b.invokeIndex;
  const source = writes.find(({ input }) => input === each.output);
  return writes.some((later) => precedes(later, each) && (!source || precedes(source, later)));
}

test('it counts the same stale reads as the definition, in a store that lags at random', async () => {
  const agrees = async (tape: readonly number[]): Promise<void> => {
    const values: unknown[] = [null];
    const history = historyOfReference(
      {
        draw: (draw, n) => (draw(2) === 0 ? { f: 'read', value: null } : { f: 'write', value: n }),
        happen({ f, value }) {
          if (f === 'write') values.push(value);
          const lag = f === 'read' ? tape[values.length % tape.length]! % 3 : 0;
          return { type: 'ok', value: values.at(-1 - lag) ?? null };
        },
      },
      tape,
      { threads: 4 },
    );
    const operations = operationsOf(history);
    const expected = operations.filter(
      (each) => each.f === 'read' && each.outcome === 'ok' && isStaleByDefinition(operations, each),
    );
    const { figures } = await judged('fresh-reads', history);
    expect(figures?.['readsStale'] ?? 0).toBe(expected.length);
  };
  await fc.assert(fc.property(tapes, agrees), { numRuns: scaled(2000) });
});
