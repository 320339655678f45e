import { expect, test } from 'vitest';
import { simulate } from '../src/core/generator/simulate.ts';
import { checkedForPurity } from '../src/core/generator/simulation.fixture.ts';
import type { Entry, Key } from '../src/core/history/entry.ts';
import { seededRandom } from '../src/core/random.ts';
import { type Completion, fail, info, ok } from '../src/core/seams/client.ts';
import type { OperationSpec, ThreadId } from '../src/core/seams/generator.ts';
import { nsPerMs, nsPerSecond } from '../src/core/time.ts';
import { lock } from './lock.ts';
import { heldByAnother } from './spare-locks.ts';

interface Scenario {
  /** Each of these locks stays taken after its first operation of the kind `lost`. */
  readonly stuck?: readonly Key[];
  readonly lost?: 'acquire' | 'release';
  /** The number of the operation at which the stuck locks expire. */
  readonly expiresAt?: number;
  readonly holdMs?: number;
}

const concurrency = 4;

/** Eight seconds of the workload against a correct lock service. */
function historyOf(scenario: Scenario): readonly Entry[] {
  const { stuck = [], lost = 'acquire', expiresAt, holdMs = 400 } = scenario;
  const holders = new Map<Key, ThreadId | 'nobody'>();
  const toLose = new Set(stuck);
  function perform({ f, key = '', thread }: OperationSpec, n: number): Completion {
    if (n === expiresAt) for (const each of stuck) holders.delete(each);
    if (f === 'acquire' && holders.has(key)) return fail(heldByAnother);
    if (f !== 'acquire' && holders.get(key) !== thread) return fail('not held');
    if (f === lost && toLose.delete(key)) {
      holders.set(key, 'nobody');
      return info('timeout');
    }
    if (f === 'acquire') holders.set(key, thread!);
    if (f === 'release') holders.delete(key);
    return ok(null);
  }
  const options = { 'hold-ms': String(holdMs) };
  const generator = lock.generator({ random: seededRandom(1), concurrency, options });
  return simulate({
    generator: checkedForPurity(generator),
    clientThreads: concurrency,
    secondsMax: 8,
    respond: (operation, _, n) => ({ latencyNs: 5 * nsPerMs, completion: perform(operation, n) }),
  }).history.entries;
}

const locksOf = (history: readonly Entry[], f: string, type: string, afterSeconds = 0): Set<Key> =>
  new Set(
    history
      .filter((each) => each.f === f && each.type === type)
      .filter(({ timeNs }) => timeNs >= afterSeconds * nsPerSecond)
      .map(({ key }) => key!),
  );

test.each(['acquire', 'release'] as const)(
  'clients compete for spares of the locks that a lost %s has left taken',
  (lost) => {
    const history = historyOf({ stuck: [0, 1], lost });
    const spares = new Set(['0-spare-1', '1-spare-1']);
    for (const f of ['acquire', 'write', 'release'])
      expect(locksOf(history, f, 'ok', 2)).toEqual(spares);
    expect(locksOf(history, 'acquire', 'fail', 2)).toEqual(new Set([0, 1, ...spares]));
  },
);

test('a stuck spare is replaced too', () => {
  const history = historyOf({ stuck: [0, '0-spare-1'] });
  expect(locksOf(history, 'release', 'ok')).toEqual(new Set([1, '0-spare-2']));
});

test('clients return to a lock that has expired', () => {
  const history = historyOf({ stuck: [1], expiresAt: 60 });
  expect(locksOf(history, 'acquire', 'ok')).toContain('1-spare-1');
  expect(locksOf(history, 'acquire', 'invoke', 5)).toEqual(new Set([0, 1]));
});

test.each([50, 6000])('clients keep asking for a lock that one holds for %i ms', (holdMs) => {
  const history = historyOf({ holdMs });
  expect(locksOf(history, 'acquire', 'fail', 2).size).toBeGreaterThan(0);
  expect(history.filter(({ key }) => String(key).includes('spare'))).toEqual([]);
});
