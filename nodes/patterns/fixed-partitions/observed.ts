/** The guarantees of fixed partitions, as far as a user's events can prove them. */
import { ruleInvariant } from '../../../src/core/event-rules/rule-invariant.ts';
import { type Observed, precedes } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import {
  claimOf,
  type ObservedGroup,
  observedInvariant,
  type ObservedJudge,
} from '../../../src/core/seams/observed-invariant.ts';
import { agreeing, eachStream } from '../observed-judges.ts';
import { joinsMoveTheirShare, keysKeepTheirPartition, onePartitionOwner } from './invariants.ts';

type Use = Observed<'key-used'>;

interface Ownership {
  /** What has one owner: `partition 3`. */
  subjectOf(use: Use): string;
  /** Whether `a` comes from a later state of the map than `b`. */
  isLater(a: Use, b: Use): boolean;
}

/**
 * An old owner's line may arrive after that of the new owner. So two owners conflict only in the
 * same state of the map, or if the old one was started after the new one had taken over.
 */
export function oneOwner(group: ObservedGroup, ownership: Ownership): ObservedJudge<'key-used'> {
  /** By subject, the first use in each state of the map. */
  const owners = new Map<string, Map<string, Use>>();
  return {
    onEvent(use) {
      const subject = ownership.subjectOf(use);
      const states = owners.getOrInsertComputed(subject, () => new Map());
      if (states.size > 0) group.countCase();
      const sameState = states.getOrInsertComputed(`${use.change} ${use.partition}`, () => use);
      const owner = states
        .values()
        .find(
          (other) =>
            other.node !== use.node &&
            (other === sameState || (ownership.isLater(other, use) && precedes(other, use))),
        );
      if (owner === undefined || !group.allKeptData(owner, use)) return undefined;
      const summary = `${use.node} accepted work on ${subject}, which ${owner.node} owned`;
      return violated(summary, [owner, use]);
    },
  };
}

export const observedOnePartitionOwner = observedInvariant({
  ...claimOf(onePartitionOwner),
  needs: {
    fields: { 'key-used': ['partition', 'change'] },
    events: [['key-used']],
    situation: 'a partition that is used again',
    order: 'nodes',
  },
  begin: (group) =>
    oneOwner(group, {
      subjectOf: ({ partition }) => `partition ${partition}`,
      isLater: (a, b) => a.change > b.change,
    }),
});

export const observedKeysKeepTheirPartition = observedInvariant({
  ...claimOf(keysKeepTheirPartition),
  needs: {
    fields: { 'key-used': ['key', 'place'] },
    events: [['key-used']],
    situation: 'a key that is used by another node or after a restart',
    order: 'none',
  },
  begin: (group) =>
    agreeing<'key-used'>(group, {
      subjectOf: ({ key }) => key,
      valueOf: (use) => use.place,
      describe: (first, other) =>
        `key ${first.key} was in partition ${first.place}, and also in ${other.place}`,
    }),
});

/** A system with weights or random tokens may move more. */
export const observedJoinsMoveTheirShare = observedInvariant({
  ...claimOf(joinsMoveTheirShare),
  needs: {
    fields: { 'join-planned': ['moves', 'partitions', 'nodes'] },
    events: [['join-planned']],
    situation: 'a node that joins',
    order: 'none',
    promised: true,
  },
  begin: (group) => eachStream(group, joinsMoveTheirShare),
});

/** Unlike `one-partition-owner`, it needs no restart to know that the old owner came too late. */
export const oldOwnersStop = ruleInvariant(
  {
    name: 'old-owners-stop',
    kind: 'one-at-a-time',
    acquired: 'key-used',
    acted: [],
    released: [],
    generation: 'change',
    by: ['partition'],
    isOnDemand: true,
  },
  {
    description: 'the owner of a moved partition stops working once the new one begins',
    situation: 'a partition that moves away from a running node',
  },
);
