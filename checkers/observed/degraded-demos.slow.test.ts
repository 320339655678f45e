/**
 * The invariants of users' systems, on simulated demos whose traces are degraded as logs and
 * statuses may degrade them: a correct demo is never accused, and a bug is still proved.
 */
import { describe, expect, test } from 'vitest';
import { declaredInvariants } from './declared.ts';
import { discontinuitiesIn } from './discontinuities.ts';
import { judgeTraces } from '../trace-pass.ts';
import { patternNamed, patternNames } from '../../nodes/patterns/registry.ts';
import { traceOf } from '../../src/core/model/trace.ts';
import { seededRandom } from '../../src/core/random.ts';
import { triggerSettings } from '../../src/run/plan/bug-settings.ts';
import { builtIn } from '../../src/run/plan/definitions.ts';
import { simPlan } from '../../src/run/plan/plan.fixture.ts';
import { simulate } from '../../src/run/simulate.ts';
import { degrade, type Source } from '../../test/support/observed/degrade.ts';
import { withUserEvents } from '../../test/support/observed/user-events.ts';
import { scaled } from '../../test/support/size.ts';

/** For each pattern, a planted bug, whose settings also exercise the correct demo. */
const bugs: Readonly<Record<string, string>> = {
  'clock-bound-wait': 'no-commit-wait',
  'consistent-core': 'all-refetch-at-once',
  'fixed-partitions': 'hash-mod-nodes',
  'generation-clock': 'generation-in-memory',
  'gossip-dissemination': 'flood',
  'high-water-mark': 'keep-conflicting-suffix',
  'hybrid-clock': 'raw-system-clock',
  'key-range-partitions': 'overlap-after-split',
  'lamport-clock': 'no-max-on-receive',
  'leader-and-followers': 'ignore-log-in-vote',
  lease: 'wall-clock-expiry',
  'low-water-mark': 'discard-before-snapshot-durable',
  paxos: 'ignore-accepted-value',
  quorum: 'count-reachable-only',
  'request-pipeline': 'unbounded-in-flight',
  'request-waiting-list': 'double-reply',
  'segmented-log': 'off-by-one-base-index',
  'single-socket-channel': 'socket-per-request',
  'singular-update-queue': 'interleaved-await',
  'two-phase-commit': 'unilateral-abort-after-prepare',
};

const allSources: readonly (readonly Source[])[] = [
  ['json'],
  ['log'],
  ['status'],
  ['log', 'status'],
];
const seedsMax = 6;
const degradationsPerRun = 3;

/** Simulates one run, and returns the results of the pattern's invariants for each degradation. */
async function resultsOf(pattern: string, settings: object, sources: typeof allSources) {
  const plan = simPlan({ nodes: 5, timeLimit: 15, ...settings });
  const { events, history, failure } = await simulate(plan, builtIn);
  expect(failure).toBeUndefined();
  const printed = withUserEvents(events);
  const invariants = declaredInvariants({ '': [pattern] }, discontinuitiesIn(history));
  const random = seededRandom(plan.seed).fork(pattern);
  const judgeOnce = (from: readonly Source[]) => {
    const trace = traceOf(degrade(printed, from, random));
    return Array.from(
      judgeTraces(invariants, { trace, healedNs: () => undefined }).values(),
      (outcome) => {
        if (outcome instanceof Error) throw outcome;
        return outcome;
      },
    );
  };
  return sources.flatMap((from) =>
    Array.from({ length: degradationsPerRun }, () => judgeOnce(from)).flat(),
  );
}

async function isProved(pattern: string, source: Source): Promise<boolean> {
  const bug = [`${pattern}/${bugs[pattern]}`];
  for (let seed = 1; seed <= seedsMax; seed++) {
    const settings = { ...triggerSettings(bug, 'sim'), bug, seed: String(seed) };
    const results = await resultsOf(pattern, settings, [[source]]);
    if (results.some(({ kind }) => kind === 'violated')) return true;
  }
  return false;
}

// The version vectors' demo prints no counter. The pair `rule-resets-counter` has one that does.
const withEvents = patternNames.filter(
  (name) => patternNamed(name)!.observed && name !== 'version-vector',
);

describe.each(withEvents)('%s', (pattern) => {
  const seeds = Array.from({ length: scaled(1) }, (_, i) => String(i + 1));

  test.each(seeds)('a correct demo is judged and never accused, seed %s', async (seed) => {
    const settings = triggerSettings([`${pattern}/${bugs[pattern]}`], 'sim')!;
    const nemesis = [...new Set([...settings.nemesis, 'kill', 'partition'])];
    const results = await resultsOf(pattern, { ...settings, nemesis, seed }, allSources);
    expect(results.filter(({ kind }) => kind === 'violated')).toEqual([]);
    const caveats = results.flatMap((each) => (each.kind !== 'violated' && each.caveats) || []);
    expect(caveats.filter(({ isUndecided }) => isUndecided)).toEqual([]);
    expect(results.map(({ kind }) => kind)).toContain('held');
  });
});

// The bugs of key ranges show in scans, and seldom in events. proofs.test.ts has their violations.
test.each(Object.keys(bugs).filter((pattern) => pattern !== 'key-range-partitions'))(
  'JSON lines prove a bug of %s',
  async (pattern) => {
    expect(await isProved(pattern, 'json')).toBe(true);
  },
);

test.each([
  ['generation-clock', 'status'],
  ['generation-clock', 'log'],
  ['quorum', 'status'],
  ['leader-and-followers', 'log'],
  ['high-water-mark', 'log'],
] as const)('a bug of %s is proved by the %s alone', async (pattern, source) => {
  expect(await isProved(pattern, source)).toBe(true);
});
