/** The guarantees of Paxos, as far as a user's events can prove them. */
import { ruleInvariant } from '../../../src/core/event-rules/rule-invariant.ts';
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import { isBinding, type Observed } from '../../../src/core/model/observed.ts';
import { violated } from '../../../src/core/seams/invariant.ts';
import { claimOf, observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { agreeing, firstViolation } from '../observed-judges.ts';
import { chosenValuesStay, learnedValuesAreChosen, oneValuePerSlot } from './invariants.ts';

type Accepted = Observed<'value-accepted'>;
type Chosen = Observed<'value-chosen'>;

export const observedOneValuePerSlot = observedInvariant({
  ...claimOf(oneValuePerSlot),
  needs: {
    fields: { 'value-chosen': ['slot', 'value'] },
    events: [['value-chosen']],
    situation: 'a slot that is learned again, by another node or after a restart',
    order: 'none',
  },
  begin: (group) =>
    agreeing<'value-chosen'>(group, {
      subjectOf: ({ slot }) => slot,
      valueOf: ({ value }) => value,
      describe: (first, other) =>
        `slot ${first.slot} has two values: ${first.node} learned ${first.value}, ${other.node} learned ${other.value}`,
    }),
});

/**
 * A node had no part in choosing a value if it learns it before it has accepted it. That shows only
 * in its first start, because a kill may swallow the line of an acceptance.
 */
export const observedLearnedValuesAreChosen = observedInvariant({
  ...claimOf(learnedValuesAreChosen),
  needs: {
    fields: {
      'voters-counted': ['voters'],
      'value-accepted': ['slot', 'value'],
      'value-chosen': ['slot', 'value'],
    },
    events: [['voters-counted'], ['value-accepted'], ['value-chosen']],
    situation: 'a learned value that a majority has accepted',
    order: 'stream',
    complete: true,
  },
  begin(group) {
    const values = new Map<
      string,
      { acceptors: Set<NodeId>; bystanders: Set<NodeId>; learned?: Chosen }
    >();
    let votersMin = Infinity;
    return {
      onEvent(event) {
        if (event.event === 'voters-counted') {
          votersMin = Math.min(votersMin, event.voters);
          return undefined;
        }
        const value = values.getOrInsertComputed(`${event.slot} ${event.value}`, () => ({
          acceptors: new Set<NodeId>(),
          bystanders: new Set<NodeId>(),
        }));
        if (event.event === 'value-accepted') return void value.acceptors.add(event.node);
        value.learned ??= event;
        if (event.seen.start === 1 && !value.acceptors.has(event.node))
          value.bystanders.add(event.node);
        return undefined;
      },
      atEnd() {
        const majority = majorityOf(Math.min(votersMin, group.nodes.size));
        return firstViolation(values.values(), ({ acceptors, bystanders, learned }) => {
          if (learned === undefined) return undefined;
          if (acceptors.size >= majority) group.countCase();
          if (group.nodes.size - bystanders.size >= majority) return undefined;
          return violated(
            `${learned.node} learned ${learned.value} for slot ${learned.slot}, which no majority had accepted`,
            [learned],
          );
        });
      },
    };
  },
});

/**
 * A majority of all nodes is one of any membership. An acceptance may have been printed and never
 * stored, so it counts only while its process runs, unless the user has declared when it is logged.
 */
export const observedChosenValuesStay = observedInvariant({
  ...claimOf(chosenValuesStay),
  needs: {
    fields: { 'value-accepted': ['ballot', 'slot', 'value'] },
    events: [['value-accepted']],
    situation: 'a value that a majority accepts in one ballot',
    order: 'none',
  },
  begin(group) {
    const slots = new Map<number | string, Accepted[]>();
    const binds = (vote: Accepted, contrary: Accepted): boolean =>
      (isBinding(vote) || group.restartedNs(vote) > contrary.timeNs) &&
      group.allKeptData(vote, contrary) &&
      !group.writeMayHaveFailed(vote, contrary);
    const isMajority = (votes: readonly Accepted[]): boolean =>
      new Set(votes.map(({ node }) => node)).size >= majorityOf(group.nodes.size);
    const judgeSlot = (all: readonly Accepted[]) => {
      const proposals = Map.groupBy(all, ({ ballot, value }) => `${ballot} ${value}`);
      return firstViolation(proposals.values().filter(isMajority), (votes) => {
        group.countCase();
        const { slot, ballot, value } = votes[0]!;
        const contrary = all.find((other) => other.ballot > ballot && other.value !== value);
        if (!contrary || !isMajority(votes.filter((vote) => binds(vote, contrary))))
          return undefined;
        return violated(
          `slot ${slot}: a majority accepted ${value} in ballot ${ballot}, and ${contrary.node} accepted ${contrary.value} in ballot ${contrary.ballot}`,
          [...votes, contrary].toSorted((a, b) => a.timeNs - b.timeNs),
        );
      });
    };
    return {
      onEvent: (event) => void slots.getOrInsertComputed(event.slot, () => []).push(event),
      atEnd: () => firstViolation(slots.values(), judgeSlot),
    };
  },
});

/** Without promises, an acceptance that a node logs again as it replays its log is no evidence. */
export const promisesAreKept = ruleInvariant(
  {
    name: 'promises-are-kept',
    kind: 'never-decreases',
    field: 'ballot',
    events: ['ballot-promised', 'value-accepted'],
    by: ['node', 'slot'],
    needsFirst: true,
  },
  {
    description:
      'no acceptor promises or accepts a ballot below one that it has promised or accepted, not even over a restart',
    situation: 'an acceptor that takes part in a slot again',
  },
);
