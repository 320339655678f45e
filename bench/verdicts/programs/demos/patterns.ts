/** For each pattern, the demo system that has it and what its nodes print about it. */

export type Demo = 'replicated-log' | 'quorum-store' | 'gossip' | 'partitioned-store';

export interface Declaration {
  readonly demo: Demo;
  /** Absent for a pattern that is judged from the history. */
  readonly events?: readonly string[];
  /** The optional invariants that the demo keeps. */
  readonly promised?: readonly string[];
}

const declarations: Readonly<Record<string, Declaration>> = {
  'write-ahead-log': { demo: 'replicated-log' },
  heartbeat: { demo: 'replicated-log' },
  'request-batch': { demo: 'replicated-log' },
  'idempotent-receiver': { demo: 'replicated-log' },
  'follower-reads': { demo: 'replicated-log' },
  'state-watch': { demo: 'replicated-log' },
  'segmented-log': { demo: 'replicated-log', events: ['segment-begun'] },
  'low-water-mark': { demo: 'replicated-log', events: ['segments-discarded', 'snapshot-durable'] },
  quorum: {
    demo: 'replicated-log',
    events: [
      'voters-counted',
      'generation-entered',
      'entry-appended',
      'entry-applied',
      'leader-elected',
    ],
  },
  'singular-update-queue': { demo: 'replicated-log', events: ['update-begun', 'updates-waiting'] },
  'request-waiting-list': { demo: 'replicated-log', events: ['request-answered'] },
  'single-socket-channel': {
    demo: 'replicated-log',
    events: ['peer-connected', 'peer-disconnected', 'append-received'],
  },
  'request-pipeline': { demo: 'replicated-log', events: ['requests-in-flight'] },
  'leaderless-quorum': { demo: 'quorum-store' },
  'lamport-clock': { demo: 'quorum-store', events: ['time-given'] },
  'gossip-dissemination': { demo: 'gossip', events: ['entry-known', 'gossip-round'] },
  'versioned-value': { demo: 'partitioned-store' },
  'hybrid-clock': { demo: 'partitioned-store', events: ['time-given', 'dated-time-given'] },
  'clock-bound-wait': { demo: 'partitioned-store', events: ['time-told'] },
  'fixed-partitions': {
    demo: 'partitioned-store',
    events: ['key-used', 'join-planned'],
    promised: ['joins-move-their-share'],
  },
  'key-range-partitions': {
    demo: 'partitioned-store',
    events: ['key-used', 'range-split'],
    promised: ['ranges-do-not-overlap'],
  },
  'consistent-core': {
    demo: 'partitioned-store',
    events: [
      'lease-consulted',
      'lease-revoked',
      'reassigned',
      'own-key-refused',
      'map-read',
      'changes-compacted',
      'key-used',
    ],
    promised: ['owners-serve', 'map-is-read-once'],
  },
};

export function declarationOf(pattern: string): Declaration {
  const declaration = declarations[pattern];
  if (declaration === undefined)
    throw new Error(`PATTERN must be one of ${Object.keys(declarations).join(', ')}`);
  return declaration;
}
