/** Wrong on purpose: generation clocks with one classic bug each. */
import type { PlantedBugs } from '../../../src/core/seams/pattern.ts';
import { following } from '../leader-and-followers/following.ts';
import { hasEntry } from '../leader-and-followers/log-matching.ts';
import type { MakeFollowing } from '../leader-and-followers/member.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import type { Generation } from './generation.ts';
import { emptyBallot, readBallot, writeBallot } from './ballot-file.ts';
import {
  ageOf,
  generationClock,
  type CheckGeneration,
  type GenerationClock,
  type OpenGenerationClock,
} from './generation-clock.ts';

export const generationClockBugs = {
  'generation-in-memory': {
    mistake: 'keeps its generation and its vote in memory only',
    shows: {
      under: ['kill', 'power-loss'],
      as: ['generation-never-goes-back', 'one-leader-per-generation'],
    },
    part: (env) => Promise.resolve(generationClock(env, emptyBallot, () => Promise.resolve())),
  },
  'no-fencing': {
    mistake: 'treats messages of older generations as current',
    shows: {
      under: ['partition', 'pause', 'succession'],
      as: ['not-linearizable', 'committed-entries-agree'],
    },
    part: (env) => openWith(env, treatOlderAsCurrent),
  },
  // ZOOKEEPER-582: a server that restarted took its epoch from the newest file of its log.
  'generation-from-log-only': {
    mistake: 'takes its generation from the last entry of its log when it restarts',
    // Needs a node that stops after it entered a generation and before it received an entry of it.
    shows: {
      under: ['kill', 'power-loss'],
      as: ['generation-never-goes-back', 'one-leader-per-generation'],
      options: { 'kill.target': 'all', 'power-loss.target': 'all' },
    },
    part: (env, newestInLog) => {
      const known = { generation: newestInLog, votedFor: undefined };
      return Promise.resolve(generationClock(env, known, () => Promise.resolve()));
    },
  },
  // AWS DynamoDB, 19 October 2025: a delayed worker had checked that its DNS plan was the newest,
  // and applied it over a newer one, when the check was long out of date.
  'check-then-apply-late': {
    mistake: "compares a message's generation when it arrives, not when it takes effect",
    shows: {
      under: ['pause'],
      as: ['one-leader-per-generation', 'committed-entries-agree', 'generation-never-goes-back'],
    },
    part: (env) => openWith(env, checkAtArrival),
  },
} satisfies PlantedBugs<OpenGenerationClock>;

/** Followers that join a new generation before they have the entries that it starts with. */
export const synchronisationBugs = {
  // ZOOKEEPER-4646: a follower acknowledged the new leader, whose transactions it then still had to
  // write to its log.
  'ack-sync-before-log': {
    mistake: "acknowledges a new leader's first entries, and logs them when the next ones arrive",
    shows: {
      under: ['kill', 'succession'],
      as: ['not-linearizable', 'committed-entries-agree', 'applied-entries-are-on-a-majority'],
    },
    part: (member) => {
      const { log, generations } = member;
      const follower = following(member);
      /** The generation whose first entries this follower has acknowledged. */
      let joined: Generation | undefined;
      /** The append that was acknowledged but is not in the log yet. */
      let unlogged: Parameters<typeof follower.receiveAppend>[0] | undefined;
      return {
        ...follower,
        async receiveAppend(message) {
          if (unlogged !== undefined) await follower.receiveAppend(unlogged);
          unlogged = undefined;
          const { number, before, entries } = message;
          const isFirst = joined !== message.generation && entries.length > 0;
          if (!isFirst || !hasEntry(log, before)) return follower.receiveAppend(message);
          joined = message.generation;
          unlogged = message;
          const matched = logIndex(before.index + entries.length);
          return { kind: 'appended', generation: generations.current, number, matched };
        },
        forgetLeader() {
          unlogged = undefined;
          follower.forgetLeader();
        },
      };
    },
  },
} satisfies PlantedBugs<MakeFollowing>;

/** A durable generation clock with another comparison of generations. */
async function openWith(
  env: Parameters<OpenGenerationClock>[0],
  check: CheckGeneration,
): Promise<GenerationClock> {
  const stored = await readBallot(env.files);
  return generationClock(env, stored, (ballot) => writeBallot(env.files, ballot), check);
}

/** Never reports a generation as older, so messages of deposed leaders are accepted. */
const treatOlderAsCurrent: CheckGeneration = (seen, own) => () =>
  seen < own() ? 'current' : ageOf(seen, own());

/** Compares once, when the message arrives, and returns that result ever after. */
const checkAtArrival: CheckGeneration = (seen, own) => {
  const age = ageOf(seen, own());
  return () => age;
};
