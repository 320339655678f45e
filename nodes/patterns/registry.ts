/**
 * The registry of patterns, by the name that `--pattern` takes. A pattern is a building block of
 * distributed systems, with its planted bugs, trace events, invariants and clue finders (which
 * explain a finding). `dsp list`, `dsp test --pattern`, shell completion, the registry of checkers,
 * the report's labels and the tables in `docs/` are generated from it.
 */
import type { ClueFinder } from '../../src/core/seams/clue.ts';
import type { Invariant } from '../../src/core/seams/invariant.ts';
import type { ObservedInvariant } from '../../src/core/seams/observed-invariant.ts';
import type { Pattern } from '../../src/core/seams/pattern.ts';
import { nodeEvents, type EventLabel, type TraceEventName } from '../../src/core/model/trace.ts';
import { clockBoundWaitPattern } from './clock-bound-wait/pattern.ts';
import { consistentCorePattern } from './consistent-core/pattern.ts';
import { fixedPartitionsPattern } from './fixed-partitions/pattern.ts';
import { followerReadsPattern } from './follower-reads/pattern.ts';
import { generationClockPattern } from './generation-clock/pattern.ts';
import { gossipDisseminationPattern } from './gossip-dissemination/pattern.ts';
import { heartbeatPattern } from './heartbeat/pattern.ts';
import { highWaterMarkPattern } from './high-water-mark/pattern.ts';
import { idempotentReceiverPattern } from './idempotent-receiver/pattern.ts';
import { hybridClockPattern } from './hybrid-clock/pattern.ts';
import { keyRangePartitionsPattern } from './key-range-partitions/pattern.ts';
import { leaderAndFollowersPattern } from './leader-and-followers/pattern.ts';
import { lamportClockPattern } from './lamport-clock/pattern.ts';
import { leaderlessQuorumPattern } from './leaderless-quorum/pattern.ts';
import { leasePattern } from './lease/pattern.ts';
import { lowWaterMarkPattern } from './low-water-mark/pattern.ts';
import { paxosPattern } from './paxos/pattern.ts';
import { quorumPattern } from './quorum/pattern.ts';
import { requestBatchPattern } from './request-batch/pattern.ts';
import { requestPipelinePattern } from './request-pipeline/pattern.ts';
import { requestWaitingListPattern } from './request-waiting-list/pattern.ts';
import { segmentedLogPattern } from './segmented-log/pattern.ts';
import { singleSocketChannelPattern } from './single-socket-channel/pattern.ts';
import { singularUpdateQueuePattern } from './singular-update-queue/pattern.ts';
import { stateWatchPattern } from './state-watch/pattern.ts';
import { versionVectorPattern } from './version-vector/pattern.ts';
import { twoPhaseCommitPattern } from './two-phase-commit/pattern.ts';
import { versionedValuePattern } from './versioned-value/pattern.ts';
import { writeAheadLogPattern } from './write-ahead-log/pattern.ts';

export const patterns = {
  'write-ahead-log': writeAheadLogPattern,
  'segmented-log': segmentedLogPattern,
  'low-water-mark': lowWaterMarkPattern,
  'high-water-mark': highWaterMarkPattern,
  'leader-and-followers': leaderAndFollowersPattern,
  'generation-clock': generationClockPattern,
  quorum: quorumPattern,
  heartbeat: heartbeatPattern,
  'singular-update-queue': singularUpdateQueuePattern,
  'request-waiting-list': requestWaitingListPattern,
  'single-socket-channel': singleSocketChannelPattern,
  'request-pipeline': requestPipelinePattern,
  'request-batch': requestBatchPattern,
  'idempotent-receiver': idempotentReceiverPattern,
  'follower-reads': followerReadsPattern,
  'state-watch': stateWatchPattern,
  lease: leasePattern,
  'leaderless-quorum': leaderlessQuorumPattern,
  'lamport-clock': lamportClockPattern,
  'version-vector': versionVectorPattern,
  'gossip-dissemination': gossipDisseminationPattern,
  'hybrid-clock': hybridClockPattern,
  'clock-bound-wait': clockBoundWaitPattern,
  'versioned-value': versionedValuePattern,
  'two-phase-commit': twoPhaseCommitPattern,
  'fixed-partitions': fixedPartitionsPattern,
  'key-range-partitions': keyRangePartitionsPattern,
  'consistent-core': consistentCorePattern,
  paxos: paxosPattern,
} satisfies Record<string, Pattern>;

export type PatternName = keyof typeof patterns;

const all: Readonly<Record<string, Pattern>> = patterns;

export const patternNames = Object.keys(patterns);

/** Undefined for a name that is not in the registry. */
export const patternNamed = (name: string): Pattern | undefined =>
  Object.hasOwn(all, name) ? all[name] : undefined;

/** The invariants that a system built from these patterns must keep. */
export const invariantsOf = (names: readonly string[]): readonly Invariant[] =>
  names.flatMap((name) => patternNamed(name)?.invariants ?? []);

/** The names of these invariants, by which a run's plan lists them as checkers. */
export const invariantNamesOf = (names: readonly string[]): readonly string[] =>
  invariantsOf(names).map(({ name }) => name);

/** The invariants that judge a user's system with these patterns, each once. */
export const observedInvariantsOf = (names: readonly string[]): readonly ObservedInvariant[] => [
  ...new Set(names.flatMap((name) => patternNamed(name)?.observed ?? [])),
];

export const clueFinders: readonly ClueFinder[] = Object.values(all).flatMap(
  ({ clues = [] }) => clues,
);

/** The names of all events that have a label: those of any node, and those of each pattern. */
type Labelled =
  | keyof typeof nodeEvents
  | { [Name in PatternName]: keyof (typeof patterns)[Name]['events'] }[PatternName];

/** Does not compile if a declared event has no label in the registry. */
const labels: Readonly<Record<TraceEventName, EventLabel>> = Object.assign(
  { ...nodeEvents },
  ...Object.values(patterns).map(({ events }) => events),
) as Record<Labelled, EventLabel>;

/** Every event that a node may trace, and how the report shows it. */
export const eventLabels: ReadonlyMap<string, EventLabel> = new Map(Object.entries(labels));

/** The events that one view of the report shows. Diagrams also show all events of the timeline. */
export const eventsShownIn = (view: 'timeline' | 'diagrams'): readonly TraceEventName[] =>
  (Object.keys(labels) as TraceEventName[]).filter((name) =>
    ['timeline', view].includes(labels[name].shown),
  );
