/** The bugs of the pinned products that a sweep can show. docs/internals/cases.md has causes. */
import { exit, type KnownBug, type Symptom } from './unexplained.ts';

const watchBug = (name: string, type: string, summary: RegExp): KnownBug => ({
  name,
  symptoms: [{ type, summary }],
});

const etcd: readonly KnownBug[] = [
  watchBug('issue 15220', 'progress-before-event', /before it had delivered revision/),
  watchBug('issue 15271', 'repeated-event', /more than once/),
  watchBug('issue 15271', 'unordered-event', /has revision \d+ after \d+/),
  // A watch that resumes at the compacted revision misses a deletion with that revision.
  watchBug('issue 18089', 'missing-event', /goes from (\d+) to \d+ but misses revision \1 /),
  watchBug('issue 20221', 'event-before-start', /though it began at/),
  watchBug('issue 20221', 'progress-before-start', /which is before its start/),
];

const sentinel: readonly KnownBug[] = [
  {
    name: 'a short write leaves a hole in the append-only file',
    symptoms: [exit],
    steps: /^disk-full:/,
    log: /Bad file format reading the append only file \S+\.incr\.aof/,
  },
];

const staleRead: Symptom = {
  type: 'not-linearizable',
  summary: /\bstale read of key .* \(at (\S+)\)$/,
};

const zookeeper: readonly KnownBug[] = [
  {
    name: 'ZOOKEEPER-2332: a crash leaves a new log file empty',
    symptoms: [exit],
    log: /Unable to load database on disk\n.*EOFException\n(.*\n){2}.*FileHeader\.deserialize.*\n.*FileTxnIterator/,
  },
  {
    name: 'a power loss damages every snapshot, because none is synced',
    symptoms: [exit],
    steps: /power-loss:|^(write-during-sync|storm):/,
    log: /Unable to load database on disk\n.*Not able to find valid snapshots/,
  },
  {
    name: 'a server replays a log with a hole, and serves what it has',
    symptoms: [
      staleRead,
      { type: 'replica-states-agree', summary: /the data of (\S+) differed from that of (\S+):/ },
      { type: 'lost-write', summary: /\blost write of key / },
    ],
    // The main thread replays the log at a start.
    log: /^\[main\] ERROR .* First digest mismatch on txn/m,
  },
  {
    name: 'a leader with such a hole sends its snapshot to a follower',
    symptoms: [staleRead],
    log: /Getting a snapshot from leader[^]*First digest mismatch on txn/,
  },
  {
    name: 'a server appends to its log after a failed sync, and recovery stops at the gap',
    symptoms: [{ type: 'not-linearizable', summary: /\blost write of key / }],
    steps: /^fail-sync:/,
    log: /Severe unrecoverable error, from thread : SyncThread.*\n.*Input\/output error/,
  },
];

const rabbitmq: readonly KnownBug[] = [
  {
    name: 'a failed write of a segment is ignored',
    symptoms: [{ type: 'lost-message', summary: /never delivered/ }],
    steps: /^disk-full:/,
    log: /enospc/,
  },
];

const patroni: readonly KnownBug[] = [
  {
    name: 'a woken primary takes over from its successor',
    symptoms: [
      { type: 'lost-element', summary: /\(acknowledged by (\S+), during pause\b/ },
      // If it reuses the successor's timeline, no standby can confirm a commit.
      { type: 'not-recovered', summary: /after healing: timeout\b/ },
    ],
    // The successor logs this when it tries to follow.
    log: /highest timeline \d+ of the primary is behind recovery timeline/,
  },
  {
    name: 'a kill leaves an empty lock file, with which PostgreSQL does not start',
    symptoms: [{ type: 'not-recovered', summary: /\bnot-connected at (\S+) \(/ }],
    log: /lock file "postmaster\.pid" is empty/,
  },
];

export const knownBugs = { etcd, sentinel, zookeeper, rabbitmq, patroni };
