import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { signatureOf } from '../../src/core/findings/finding-title.ts';
import { pair } from '../../src/core/history/operation.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { scaled } from '../../test/support/size.ts';
import { checkHistory, type RecordedEntry } from '../check-history.ts';
import { makeChecker } from '../registry.ts';
import { explicable } from './oracle.fixture.ts';

type Rows = Readonly<Record<string, number>>;

const write = (row: string, value: number, type: RecordedEntry['type'] = 'ok'): RecordedEntry[] => [
  { process: value, f: 'write', type: 'invoke', value: [row, value] },
  { process: value, f: 'write', type, value: [row, value] },
];
const scanned = (
  rows: readonly (readonly [string, number])[],
  range = ['a', 'd'],
  process = 0,
): RecordedEntry[] => [
  { process, f: 'scan', type: 'invoke', value: range },
  { process, f: 'scan', type: 'ok', value: rows },
];
const scan = (rows: Rows, range?: string[], process?: number) =>
  scanned(Object.entries(rows), range, process);

const judged = (entries: readonly RecordedEntry[], consistency?: string) =>
  checkHistory(
    makeChecker({
      checker: 'scans',
      ...(consistency === undefined ? {} : { options: { consistency } }),
    }),
    entries,
  );
const verdict = async (...steps: readonly RecordedEntry[][]) =>
  describeVerdict((await judged(steps.flat())).verdict);
const invalid = 'invalid (safety)';

describe('a response by itself', () => {
  const written = [...write('a', 1), ...write('b', 2)];
  const typeOf = async (...answer: readonly (readonly [string, number])[]) =>
    (await judged([...written, ...scanned(answer, ['a', 'c'])])).findings.map(({ type }) => type);

  test('has its rows in their order, each once, and within the bounds', async () => {
    expect(await typeOf(['a', 1], ['b', 2])).toEqual([]);
    expect(await typeOf(['b', 2], ['a', 1])).toEqual(['rows-out-of-order']);
    expect(await typeOf(['a', 1], ['a', 1], ['b', 2])).toEqual(['duplicate-row']);
    expect(await typeOf(['a', 1], ['b', 2], ['c', 3])).toEqual(['row-out-of-bounds']);
  });

  test('that is out of order is named with the client', async () => {
    const backwards = [['b', 2] as const, ['a', 1] as const];
    const { summary } = await judged([...written, ...scanned(backwards)]);
    expect(summary).toBe('client 0 scanned from a to d, and found b before a');
  });
});

describe('a row that was acknowledged before the scan', () => {
  test('is there, with the value that was written last', async () => {
    expect(await verdict(write('a', 1), write('b', 2), scan({ a: 1, b: 2 }))).toBe('valid');
    expect(await verdict(write('a', 1), write('b', 2), scan({ a: 1 }))).toBe(invalid);
    expect(await verdict(write('a', 1), write('a', 2), scan({ a: 1 }))).toBe(invalid);
  });

  test('is named when it is missing, as a stale read', async () => {
    const { summary, findings } = await judged([
      ...write('a', 1),
      ...write('b', 2),
      ...scan({ a: 1 }),
    ]);
    expect(summary).toBe('stale read of key b: client 0 read null, after 2 had replaced it');
    expect(findings[0]!.entries).toEqual([4, 2]);
  });

  test('need not be there if it is outside of the range', async () => {
    expect(await verdict(write('a', 1), write('b', 2), scan({ a: 1 }, ['a', 'b']))).toBe('valid');
  });

  test('stays there for the next scan, even if its write is unknown', async () => {
    const unknown = write('a', 1, 'info');
    expect(await verdict(unknown, write('b', 2), scan({ b: 2 }), scan({ a: 1, b: 2 }))).toBe(
      'valid',
    );
    expect(await verdict(unknown, write('b', 2), scan({ a: 1, b: 2 }), scan({ b: 2 }))).toBe(
      invalid,
    );
  });
});

test('a row that was never written, or whose write failed, is not found', async () => {
  expect(await verdict(write('a', 1), scan({ a: 1, b: 2 }))).toBe(invalid);
  expect(await verdict(write('a', 1), write('b', 2, 'fail'), scan({ a: 1, b: 2 }))).toBe(invalid);
  expect(await verdict(write('a', 1), write('b', 2, 'fail'), scan({ a: 1 }))).toBe('valid');
});

describe('scans during two writes', () => {
  const [beginA, endA] = write('a', 1) as [RecordedEntry, RecordedEntry];
  const [beginB, endB] = write('b', 2) as [RecordedEntry, RecordedEntry];
  const during = (...scans: readonly RecordedEntry[][]) => [
    beginA,
    beginB,
    ...scans.flat(),
    endA,
    endB,
  ];

  test('see them come in one order', async () => {
    expect((await judged(during(scan({ a: 1 }), scan({ a: 1, b: 2 })))).verdict.verdict).toBe(
      'valid',
    );
    expect((await judged(during(scan({ a: 1 }), scan({ b: 2 })))).verdict.verdict).toBe('invalid');
  });

  test('may each see one of them where no such moment is promised', async () => {
    const other = scan({ b: 2 }, undefined, 9);
    const [begin, end] = scan({ a: 1 }) as [RecordedEntry, RecordedEntry];
    const entries = during([begin, ...other, end]);
    expect((await judged(entries)).verdict.verdict).toBe('invalid');
    expect((await judged(entries, 'read-committed')).verdict.verdict).toBe('valid');
  });
});

test('without a scan nothing is claimed', async () => {
  expect(await verdict(write('a', 1))).toBe('unknown (vacuous)');
});

test('small random histories are never called wrong where an order explains them', async () => {
  const seen = { valid: 0, unknown: 0, invalid: 0 };
  const tapes = fc.array(fc.nat({ max: 2 ** 20 }), { minLength: 10, maxLength: 40 });
  await fc.assert(
    fc.property(tapes, async (tape) => {
      const entries = randomHistory(tape);
      const { verdict } = await judged(entries);
      const placed = entries.map((entry, index) =>
        Object.assign({ timeNs: index }, entry, { index }),
      );
      const isExplicable = explicable(pair(placed).operations);
      if (isExplicable) expect(verdict.verdict).not.toBe('invalid');
      else expect(verdict.verdict).not.toBe('valid');
      seen[verdict.verdict] += 1;
    }),
    { numRuns: scaled(5000) },
  );
  expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(scaled(5000) / 50);
});

/** Up to three concurrent clients that write three rows, and scan ranges with random results. */
function randomHistory(tape: readonly number[]): RecordedEntry[] {
  let at = 0;
  const draw = (below: number): number => (tape[at++] ?? 0) % below;
  const entries: RecordedEntry[] = [];
  const open = new Map<number, RecordedEntry>();
  const values: Record<string, number[]> = { a: [], b: [], c: [] };
  const processes = [0, 1, 2];
  let operations = 0;
  while (at < tape.length) {
    const thread = draw(3);
    const process = processes[thread]!;
    const asked = open.get(process);
    if (asked === undefined) {
      if (++operations > 7) break;
      const row = 'abc'[draw(3)]!;
      const isWrite = draw(2) === 0;
      const value = isWrite ? [row, operations] : [row, 'bcd'['abc'.indexOf(row) + draw(3)] ?? 'd'];
      if (isWrite) values[row]!.push(operations);
      const begun = { process, f: isWrite ? 'write' : 'scan', type: 'invoke' as const, value };
      open.set(process, begun);
      entries.push(begun);
      continue;
    }
    open.delete(process);
    const type = (['ok', 'ok', 'ok', 'ok', 'info', 'fail'] as const)[draw(6)]!;
    if (type === 'info') processes[thread] = process + 3;
    const [from, to] = asked.value as [string, string];
    const rows = Object.entries(values).filter(([row]) => row >= from && row < to);
    const answer = rows.flatMap(([row, all]) => {
      const value = all.at(-1 - (draw(4) === 0 ? 1 : 0));
      return value === undefined ? [] : [[row, value]];
    });
    entries.push({ ...asked, type, value: asked.f === 'scan' ? answer : asked.value });
  }
  return entries;
}

test('one kind of violation hides no other', async () => {
  const written = ['a', 'b', 'c', 'd'].flatMap((row, index) => write(row, index + 1));
  const unsorted = scan({ b: 2, a: 1, c: 3 });
  const wrong = [...scan({}, ['a', 'e']), ...scan({ d: 99 }, ['d', 'e'])];
  const { findings } = await judged([...written, ...unsorted, ...wrong]);
  expect(findings.map(signatureOf)).toEqual(
    expect.arrayContaining([
      'rows-out-of-order',
      'not-linearizable stale read',
      'not-linearizable impossible read',
    ]),
  );
});

test.each(['ok', 'info'] as const)(
  'a row may be read only once its %s write has begun',
  async (type) => {
    const [begin, end] = write('a', 1, type);
    const [request, response] = scan({ a: 1 });
    expect(await verdict([request!, response!, begin!, end!])).toBe(invalid);
    expect(await verdict([request!, begin!, response!, end!])).toBe('valid');
  },
);
