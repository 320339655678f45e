/** Wrong on purpose: high-water marks and followers that lose or overwrite committed entries. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import type { Generation } from '../generation-clock/generation.ts';
import { following } from '../leader-and-followers/following.ts';
import type { MakeFollowing } from '../leader-and-followers/member.ts';
import { logIndex, noEntry, type LogIndex } from '../write-ahead-log/entry.ts';
import type { Reconcile } from './conflicting-suffix.ts';
import { heldByQuorum, highWaterMarkBy, type MakeHighWaterMark } from './high-water-mark.ts';

export const highWaterMarkBugs = {
  'max-instead-of-majority': {
    mistake: 'moves the mark to the furthest member instead of the quorum',
    // A killed leader's last messages still arrive. A leader that is cut off or paused shows
    // clients entries that no other node receives.
    shows: {
      under: ['partition', 'pause', 'succession'],
      as: ['not-linearizable', 'committed-entries-agree'],
    },
    part: () => highWaterMarkBy((followers, log) => followers.reduce(furthest, log.durable)),
  },
  'commit-older-generation': {
    mistake: 'counts copies of entries of older generations (figure 8)',
    // The leader must fail between two appends, that of the older entries and that of its own first
    // entry, so they must not be sent together. See the example in `high-water-mark.ts`.
    shows: {
      under: ['succession'],
      as: ['not-linearizable', 'committed-entries-agree'],
      options: { 'batch-entries-max': '1', 'requests-in-flight-max': '1' },
    },
    part: (quorumSize) =>
      highWaterMarkBy((followers, log) => heldByQuorum([log.durable, ...followers], quorumSize)),
  },
  // etcd#14370: a leader applied entries and replied to clients before its own log was on disk.
  'commit-before-own-append': {
    mistake: "counts the leader's own entries before they are on its disk",
    shows: { under: ['slow-disk'], as: ['applied-entries-are-on-a-majority'] },
    part: (quorumSize) =>
      highWaterMarkBy((followers, log, current) => {
        const candidate = heldByQuorum([log.last.index, ...followers], quorumSize);
        return log.generationAt(candidate) === current ? candidate : noEntry;
      }),
  },
} satisfies PlantedBugs<MakeHighWaterMark>;

/** Followers that keep entries that the leader never had. */
export const conflictingSuffixBugs = {
  'keep-conflicting-suffix': {
    mistake: "keeps a follower's own entries where the leader sends other ones",
    shows: {
      under: ['partition', 'pause', 'succession'],
      as: ['committed-entries-agree', 'not-linearizable'],
    },
    part: (log, sent) => ({
      cutFrom: undefined,
      append: sent.filter(({ index }) => index > log.last.index),
    }),
  },
} satisfies PlantedBugs<Reconcile>;

/** Followers that rely on their own mark when the leader changes. */
export const truncationBugs = {
  // Kafka, KIP-101: a follower's mark lags behind the leader's, so entries above it may be
  // committed.
  'truncate-to-own-mark': {
    mistake:
      'removes everything above its own mark when the leader changes, and waits for it again',
    shows: {
      under: ['succession', 'partition'],
      as: ['committed-entries-stay', 'committed-entries-agree', 'not-linearizable'],
    },
    part: (member) => {
      const { log, committed } = member;
      const follower = following(member);
      let followed: Generation | undefined;
      return {
        ...follower,
        async receiveAppend(message) {
          // A node that has just started has no mark yet.
          const isNewLeader = followed !== undefined && followed !== message.generation;
          followed = message.generation;
          if (isNewLeader && log.last.index > committed.mark)
            await log.cutFrom(logIndex(committed.mark + 1));
          return follower.receiveAppend(message);
        },
      };
    },
  },
} satisfies PlantedBugs<MakeFollowing>;

const furthest = (a: LogIndex, b: LogIndex): LogIndex => (a > b ? a : b);
