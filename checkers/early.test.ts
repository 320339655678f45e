/**
 * A violation that is reported while the history grows must be one of the whole history. Tried on
 * arbitrary histories, in which all kinds of violations occur.
 */
import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import type { Entry, History } from '../src/core/history/entry.ts';
import { nsPerMs } from '../src/core/time.ts';
import { seededRandom } from '../src/core/random.ts';
import type { CheckerSpec } from '../src/core/seams/checker.ts';
import { scaled } from '../test/support/size.ts';
import { checkHistory, historyOf } from './check-history.ts';
import { earlyCheck } from './early.ts';
import { randomHistory } from './isolation/random-history.fixture.ts';
import { makeChecker } from './registry.ts';

/** A function, its argument, and what a successful call returns. */
type Call = readonly [f: string, input: unknown, output: unknown];

const small = fc.integer({ min: 0, max: 3 });
const nothing = fc.constant(null);
/** Replaced by the number of the step. */
const unique = 'unique';
const call = (f: string, input: fc.Arbitrary<unknown>, output = input): fc.Arbitrary<Call> =>
  fc.tuple(fc.constant(f), input, output);

const registers = fc.oneof(
  call('read', nothing, small),
  call('write', small),
  call('cas', fc.tuple(small, small)),
);
/** Each write has a value of its own. */
const versions = fc.oneof(call('read', nothing, fc.nat(9)), call('write', fc.constant(unique)));
/** The numbers of the first steps, which are the likeliest to have been written. */
const written = fc.nat(4);
const anyTime = fc.nat(9);
const row = fc.constantFrom('a', 'b');
const pairOf = (a: fc.Arbitrary<unknown>, b: fc.Arbitrary<unknown>) => fc.tuple(a, b);
const uniqueValue = fc.constant(unique);
const elements = fc.uniqueArray(small);
const sets = fc.oneof(call('add', small), call('read', nothing, elements));
const locks = fc.oneof(
  call('acquire', nothing, fc.oneof(fc.constant(true), small)),
  call('release', nothing, fc.oneof(nothing, fc.integer({ min: 0, max: 40 }))),
);
const balances = fc.record({ a: fc.integer({ min: -1, max: 1 }), b: fc.constant(0) });

const cases: readonly (readonly [CheckerSpec, fc.Arbitrary<Call>])[] = [
  [{ checker: 'linearizable', options: { model: 'cas-register' } }, registers],
  [{ checker: 'session-guarantees' }, versions],
  [{ checker: 'causal' }, versions],
  [
    { checker: 'causal-times' },
    fc.oneof(
      call('read', nothing, pairOf(written, anyTime)),
      call('write', uniqueValue, pairOf(uniqueValue, anyTime)),
    ),
  ],
  [
    { checker: 'siblings' },
    fc.oneof(
      call('read', nothing, fc.uniqueArray(written, { maxLength: 2 })),
      call('write', uniqueValue),
      call('blind-write', uniqueValue),
      call('delete', nothing),
    ),
  ],
  [{ checker: 'snapshots' }, call('read', nothing, pairOf(anyTime, fc.tuple(small)))],
  [{ checker: 'echo' }, call('echo', small)],
  [
    { checker: 'scans' },
    fc.oneof(
      row.chain((name) => call('write', fc.constant([name, unique]))),
      call('scan', fc.constant(['a', 'c']), fc.array(pairOf(row, written), { maxLength: 1 })),
    ),
  ],
  [
    { checker: 'log', options: { consumersAlone: true } },
    fc.oneof(
      call(
        'send',
        fc.constant([['send', 'a', unique]]),
        small.map((offset) => [['send', 'a', [offset, unique]]]),
      ),
      call(
        'poll',
        fc.constant([['poll']]),
        fc.array(pairOf(small, written), { maxLength: 2 }).map((a) => [['poll', { a }]]),
      ),
    ),
  ],
  [
    { checker: 'external-times' },
    call(
      'txn',
      fc.constant([['w', 'a', unique]]),
      pairOf(anyTime, fc.constant([['w', 'a', unique]])),
    ),
  ],
  [{ checker: 'set-full' }, sets],
  [{ checker: 'set-full', options: { eventual: true } }, sets],
  [{ checker: 'set-full', options: { staleIsViolation: true } }, sets],
  [{ checker: 'set-full', options: { staleIsViolation: true, staleMsMax: 3 } }, sets],
  [{ checker: 'counter' }, fc.oneof(call('add', small), call('read', nothing, small))],
  [
    { checker: 'counter', options: { eventual: true } },
    fc.oneof(call('add', small), call('read', nothing, small)),
  ],
  [{ checker: 'unique-ids' }, call('generate', nothing, fc.nat(20))],
  [
    { checker: 'total-queue', options: { duplicatesAreViolations: true } },
    fc.oneof(
      call('enqueue', small),
      call('dequeue', nothing, small),
      call('drain', nothing, elements),
    ),
  ],
  [{ checker: 'lock' }, locks],
  [{ checker: 'lock', options: { endsWith: 'release', leaseMs: 4 } }, locks],
  [{ checker: 'lock', options: { endsWith: 'release', reliesUntilRelease: true } }, locks],
  [
    { checker: 'bank', options: { total: 0, negativeBalances: true } },
    fc.oneof(
      call('transfer', fc.constant({ from: 'a', to: 'b', amount: 1 })),
      call('read', nothing, balances),
    ),
  ],
];

/** Three clients; each step begins a call of one of them, or ends it. */
const historiesOf = (calls: fc.Arbitrary<Call>) =>
  fc
    .array(
      fc.record({
        client: fc.nat(2),
        call: calls,
        type: fc.oneof(
          { weight: 6, arbitrary: fc.constant('ok' as const) },
          fc.constantFrom('fail' as const, 'info' as const),
        ),
      }),
      { maxLength: 30 },
    )
    .map((steps): History => {
      const open = new Map<number, Call>();
      const processes = [0, 1, 2];
      return historyOf(
        steps.map(({ client, call: next, type }, at) => {
          const begun = JSON.parse(JSON.stringify(next).replaceAll(`"${unique}"`, `${at}`)) as Call;
          const [f, input, output] = open.get(client) ?? begun;
          const entry = { process: processes[client]!, f, timeNs: at * nsPerMs };
          if (!open.delete(client)) {
            open.set(client, begun);
            return { ...entry, type: 'invoke', value: input };
          }
          if (type === 'info') processes[client]! += 3;
          return { ...entry, type, value: type === 'ok' ? output : input };
        }),
      );
    });

/** The first violation that is reported while the history grows. */
async function earliest(spec: CheckerSpec, history: History): Promise<string | undefined> {
  const { checker, violationsIn } = earlyCheck(spec)!;
  const prefix: Entry[] = [];
  for (const entry of history.entries) {
    prefix.push(entry);
    if (entry.type !== 'ok') continue;
    const [found] = violationsIn(await checkHistory(checker, { ...history, entries: [...prefix] }));
    if (found !== undefined) return found.summary;
  }
  return undefined;
}

async function expectTheSameInTheEnd(spec: CheckerSpec, history: History): Promise<boolean> {
  const found = await earliest(spec, history);
  if (found === undefined) return false;
  const { verdict } = await checkHistory(makeChecker(spec), history);
  expect({ found, verdict }).toMatchObject({ verdict: { verdict: 'invalid', kind: 'safety' } });
  return true;
}

describe('a violation that is reported early is one of the whole history', () => {
  test.each(cases)('%j', async (spec, calls) => {
    let violations = 0;
    await fc.assert(
      fc.property(historiesOf(calls), async (history) => {
        if (await expectTheSameInTheEnd(spec, history)) violations += 1;
      }),
      { numRuns: scaled(2000) },
    );
    expect(violations).toBeGreaterThan(0);
  });

  test.each([
    ['list-append', 'list'],
    ['rw-register', 'register'],
  ] as const)('%s', async (checker, shape) => {
    let violations = 0;
    const size = { transactions: 12, clients: 3, keys: 2, mopsMax: 3 };
    for (let seed = 0; seed < scaled(1000); seed++) {
      const options = { ...size, shape, unknownPercent: 10, failedPercent: 10 };
      const history = randomHistory(options, seededRandom(`${seed}`));
      if (await expectTheSameInTheEnd({ checker }, history)) violations += 1;
    }
    expect(violations).toBeGreaterThan(0);
  });
});

test('a check that needs the whole history is not made early', () => {
  expect(earlyCheck({ checker: 'converged' })).toBeUndefined();
});

test('an element that is missing is lost early only if no read may be stale', async () => {
  const history = historyOf([
    { process: 0, type: 'invoke', f: 'add', value: 1 },
    { process: 0, type: 'ok', f: 'add', value: 1 },
    { process: 0, type: 'invoke', f: 'read', value: null },
    { process: 0, type: 'ok', f: 'read', value: [] },
  ]);
  const strict = { checker: 'set-full', options: { staleIsViolation: true } };
  expect(await earliest(strict, history)).toContain('element 1');
  expect(await earliest({ checker: 'set-full' }, history)).toBeUndefined();
});
