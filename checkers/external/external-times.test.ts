import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import type { Entry, History } from '../../src/core/history/entry.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import { historyOf } from '../linearizability/histories.fixture.ts';
import { makeChecker } from '../registry.ts';

type Step = readonly ['r' | 'w', string, number | null];

/**
 * A transaction, and the entries of the history between which it ran; no time means no response.
 */
interface Ran {
  readonly from: number;
  readonly to: number;
  readonly time?: number;
  readonly steps: readonly Step[];
}

const ran = (from: number, to: number, time: number | undefined, ...steps: Step[]): Ran => ({
  from,
  to,
  ...(time === undefined ? {} : { time }),
  steps,
});

/** Each transaction has its own client; `from` and `to` order their entries. */
function historyFrom(all: readonly Ran[], marks: readonly Partial<Entry>[] = []): History {
  const entries = all.flatMap(({ from, to, time, steps }, process) => [
    { at: from, process, type: 'invoke', f: 'txn', value: steps },
    time === undefined
      ? { at: to, process, type: 'info', f: 'txn', value: steps }
      : { at: to, process, type: 'ok', f: 'txn', value: [time, steps] },
  ]);
  const sorted = [...marks, ...entries.toSorted((a, b) => a.at - b.at)];
  return historyOf(
    sorted.map(
      (entry, index) => Object.assign(entry, { index, timeNs: index }) as unknown as Entry,
    ),
  );
}

async function judge(history: History, options = {}): Promise<string> {
  const input = { history, trace: traceOf([]), nodes: nodeIds(3) };
  const checker = makeChecker({ checker: 'external-times', options });
  const { verdict, findings } = await checker.check(input, defaultBudget);
  return [describeVerdict(verdict), ...new Set(findings.map(({ type }) => type))].join(': ');
}

const verdictOf = (...all: readonly Ran[]): Promise<string> => judge(historyFrom(all));

const earlier = 'invalid (safety): timestamp-inversion';
const otherState = 'invalid (safety): wrong-snapshot';

describe('external-times', () => {
  test('a transaction has a later time than all that were acknowledged before it began', async () => {
    const first = ran(0, 1, 50, ['w', 'x', 1]);
    expect(await verdictOf(first, ran(2, 3, 51, ['w', 'y', 2]))).toBe('valid');
    expect(await verdictOf(first, ran(2, 3, 48, ['w', 'y', 2]))).toBe(earlier);
    expect(await verdictOf(first, ran(2, 3, 50, ['r', 'y', null]))).toBe(earlier);
    expect(await verdictOf(first, ran(0.5, 3, 48, ['w', 'y', 2]))).toBe('valid');
  });

  test('reads alone have the state of their time, with all that was written at it', async () => {
    const writes = [ran(0, 9, 50, ['w', 'x', 1]), ran(0, 9, 60, ['w', 'x', 2])];
    const read = (time: number, value: number | null) =>
      verdictOf(...writes, ran(0, 9, time, ['r', 'x', value]));
    expect([await read(49, null), await read(50, 1), await read(99, 2)]).toEqual(
      Array.from({ length: 3 }, () => 'valid'),
    );
    expect([await read(49, 1), await read(50, null), await read(60, 1)]).toEqual(
      Array.from({ length: 3 }, () => otherState),
    );
  });

  test('a transaction that writes has read the state before its own time', async () => {
    const first = ran(0, 9, 50, ['w', 'x', 1]);
    const next = (seen: number) => ran(0, 9, 60, ['r', 'x', seen], ['w', 'x', 2], ['r', 'x', 2]);
    expect(await verdictOf(first, next(1))).toBe('valid');
    expect(await verdictOf(first, next(2))).toBe(otherState);
  });

  test('a write without a response may happen once, after it began', async () => {
    const lost = ran(2, 9, undefined, ['w', 'x', 7]);
    const first = ran(0, 1, 50, ['w', 'x', 1]);
    const reads = (...seen: readonly (readonly [number, number])[]) =>
      verdictOf(first, lost, ...seen.map(([time, x]) => ran(0.5, 9, time, ['r', 'x', x])));
    expect(await reads([60, 1], [70, 7])).toBe('valid');
    expect(await reads([60, 7], [70, 1])).toBe(otherState);
    expect(await reads([50, 7])).toBe(otherState);
  });

  test('where times follow causes alone only the state of each time is claimed', async () => {
    const later = (value: number | null) =>
      historyFrom([ran(0, 1, 50, ['w', 'x', 1]), ran(2, 3, 48, ['r', 'x', value])]);
    expect(await judge(later(null), { follow: 'causes' })).toBe('valid');
    expect(await judge(later(null))).toBe(earlier);
    expect(await judge(later(1), { follow: 'causes' })).toBe(otherState);
  });

  test('where no transaction succeeded nothing is claimed', async () => {
    expect(await verdictOf(ran(0, 1, undefined, ['w', 'x', 1]))).toBe('unknown (vacuous)');
  });
});

describe('when clocks were wrong', () => {
  const violated = [ran(0, 1, 50, ['w', 'x', 1]), ran(2, 3, 48, ['w', 'y', 2])];
  const wrong = (offsetMs: number, ...nodes: readonly string[]): readonly Partial<Entry>[] => [
    { process: 'nemesis:clock', type: 'invoke', f: 'start', value: { offsetMs } },
    {
      process: 'nemesis:clock',
      type: 'ok',
      f: 'start',
      value: {
        outcome: 'installed',
        evidence: { after: Object.fromEntries(nodes.map((n) => [n, {}])) },
      },
    },
  ];
  const judged = (marks: readonly Partial<Entry>[], clockErrorMs?: number) =>
    judge(historyFrom(violated, marks), clockErrorMs === undefined ? {} : { clockErrorMs });

  test('a violation is not the store’s where most were, by more than it bears', async () => {
    expect(await judged(wrong(20, 'n1', 'n2'), 10)).toMatch(/^unknown \(assumption-broken\)/);
    expect(await judged(wrong(-20, 'n1', 'n2'), 10)).toMatch(/^unknown \(assumption-broken\)/);
  });

  test('it is where a majority was right, or the store bears more, or anything', async () => {
    expect(await judged(wrong(20, 'n1'), 10)).toBe(earlier);
    expect(await judged(wrong(20, 'n1', 'n2'), 20)).toBe(earlier);
    expect(await judged(wrong(20, 'n1', 'n2'))).toBe(earlier);
  });

  test('a right store is right all the same', async () => {
    const right = historyFrom([violated[0]!], wrong(20, 'n1', 'n2'));
    expect(await judge(right, { clockErrorMs: 10 })).toBe('valid');
  });
});

/**
 * Small histories on two keys, correct or not, in which each transaction writes one key or reads.
 */
const histories = fc
  .array(
    fc.record({
      from: fc.nat({ max: 20 }),
      lasts: fc.nat({ max: 12 }),
      time: fc.option(fc.nat({ max: 12 }), { nil: undefined }),
      key: fc.constantFrom('x', 'y'),
      seen: fc.option(fc.nat({ max: 5 })),
      kind: fc.constantFrom('r', 'w', 'rw'),
    }),
    { minLength: 1, maxLength: 6 },
  )
  .map((all) =>
    all.map(({ from, lasts, time, key, seen, kind }, n): Ran => {
      const steps: Step[] = [];
      if (kind !== 'w') steps.push(['r', key, seen]);
      if (kind !== 'r') steps.push(['w', key, n]);
      // No two transactions have the same entry, and no two writes the same time.
      const shift = n / 10;
      const at = time === undefined ? undefined : 10 * time + (kind === 'r' ? 5 : n);
      return ran(from + shift, from + lasts + 0.05 + shift, at, ...steps);
    }),
  );

/** Whether writes without a response can be assigned times that satisfy all claims. */
function isPossible(all: readonly Ran[], next = 0): boolean {
  const one = all[next];
  if (one === undefined) return isRight(all);
  if (one.time !== undefined) return isPossible(all, next + 1);
  const without = [...all.slice(0, next), ...all.slice(next + 1)];
  if (isPossible(without, next)) return true;
  // Any value between two existing times: only the order matters.
  const taken = [-1, ...all.flatMap(({ time }) => time ?? [])];
  return taken.some((time) =>
    isPossible(
      all.map((each) =>
        each === one ? { ...one, time: time + 0.5 / 2 ** next, to: Infinity } : each,
      ),
      next + 1,
    ),
  );
}

function isRight(all: readonly Ran[]): boolean {
  const follows = all.every((one) =>
    all.every((other) => other.to >= one.from || other.time! < one.time!),
  );
  return (
    follows &&
    all.every((one) => {
      const isAlone = one.steps.every(([f]) => f === 'r');
      const read = one.to === Infinity ? undefined : one.steps.find(([f]) => f === 'r');
      if (read === undefined) return true;
      const before = all
        .filter(({ time }) => time! < one.time! || (isAlone && time === one.time))
        .flatMap(({ time, steps }) =>
          steps.filter(([f, key]) => f === 'w' && key === read[1]).map((step) => [time!, step[2]]),
        )
        .toSorted((a, b) => a[0]! - b[0]!);
      return (before.at(-1)?.[1] ?? null) === read[2];
    })
  );
}

test.prop([histories], { numRuns: scaled(3000) })(
  'the same is right as by the definitions, with every time tried for what was not answered',
  async (all) => {
    const verdict = await verdictOf(...all);
    if (verdict !== 'unknown (vacuous)') expect(verdict === 'valid').toBe(isPossible(all));
  },
);
