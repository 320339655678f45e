/** The guarantees of Paxos, checked on the values that members accepted and learned. */
import { majorityOf, type NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Trace, Traced } from '../../../src/core/model/trace.ts';

/** Agreement, among all members and across all restarts. */
export const oneValuePerSlot = eventInvariant<'value-chosen'>({
  name: 'one-value-per-slot',
  description: 'no two members ever learn different values for one slot',
  reads: ['value-chosen'],
  provedByItsEvents: true,
  begin() {
    const learned = new Map<number | string, Traced<'value-chosen'>>();
    return {
      onEvent(event) {
        const first = learned.get(event.slot);
        if (first === undefined) learned.set(event.slot, event);
        else if (first.value !== event.value)
          return violated(
            `slot ${event.slot} has two values: ${first.node} learned ${first.value}, ${event.node} learned ${event.value}`,
            [first, event],
          );
      },
      atEnd: () =>
        learned.size === 0
          ? vacuous('no value was chosen')
          : held(`${learned.size} slots, each with one value`),
    };
  },
});

const learningEvents = ['started', 'value-accepted', 'value-chosen'] as const;

/** Checked at the first member that learns a value: from then on clients may see it. */
export const learnedValuesAreChosen = eventInvariant<(typeof learningEvents)[number]>({
  name: 'learned-values-are-chosen',
  description:
    'a value is learned only after a majority of all members has accepted it in one ballot',
  reads: learningEvents,
  begin({ trace }) {
    const votes = votesOf(trace);
    const learned = new Set<number | string>();
    return {
      onEvent(event) {
        if (event.event === 'value-accepted') votes.add(event);
        else if (event.event === 'value-chosen' && !learned.has(event.slot)) {
          learned.add(event.slot);
          if (votes.at(event.slot)?.chosen?.value !== event.value)
            return violated(
              `${event.node} learned ${event.value} for slot ${event.slot}, which no majority had accepted`,
              [event],
            );
        }
      },
      atEnd: () =>
        learned.size === 0
          ? vacuous('no value was learned')
          : held(
              `${learned.size} values, each accepted by a majority before any member learned it`,
            ),
    };
  },
});

/** Detects a changed value even before any member has learned it. */
export const chosenValuesStay = eventInvariant<'started' | 'value-accepted'>({
  name: 'chosen-values-stay',
  description:
    'once a majority has accepted a value in one ballot, no higher ballot has another one',
  reads: ['started', 'value-accepted'],
  begin({ trace }) {
    const votes = votesOf(trace);
    /** The number of slots with a chosen value. */
    let chosenSlots = 0;
    return {
      onEvent(event) {
        if (event.event === 'started') return undefined;
        const before = votes.at(event.slot)?.chosen;
        const { chosen, highest } = votes.add(event);
        if (chosen === undefined) return undefined;
        if (before === undefined) chosenSlots++;
        if (highest.ballot > chosen.ballot && highest.value !== chosen.value)
          return violated(
            `slot ${event.slot}: a majority accepted ${chosen.value} in ballot ${chosen.ballot}, and ${highest.node} accepted ${highest.value} in ballot ${highest.ballot}`,
            [chosen, highest].toSorted((a, b) => a.timeNs - b.timeNs),
          );
      },
      atEnd: () =>
        chosenSlots === 0
          ? vacuous('no value was accepted by a majority')
          : held(`${chosenSlots} chosen values, none followed by another`),
    };
  },
});

interface SlotVotes {
  /** In the highest ballot that any member accepted. */
  highest: Traced<'value-accepted'>;
  /** The vote that made a majority. */
  chosen: Traced<'value-accepted'> | undefined;
  /** The members that accepted each ballot's value, until one is chosen. */
  readonly voters: Map<number, Set<NodeId>>;
}

/** Counts votes; every node that traces `started` is a member, however late it starts. */
function votesOf(trace: Trace) {
  const members = new Set(Array.from(trace.of('started'), ({ node }) => node));
  const slots = new Map<number | string, SlotVotes>();
  return {
    at: (slot: number | string) => slots.get(slot),
    /** Counts a vote, and marks its value as chosen if it completes a majority in its ballot. */
    add(event: Traced<'value-accepted'>): SlotVotes {
      const { slot, ballot, node } = event;
      const votes = slots.get(slot) ?? { highest: event, chosen: undefined, voters: new Map() };
      slots.set(slot, votes);
      if (ballot > votes.highest.ballot) votes.highest = event;
      if (votes.chosen !== undefined) return votes;
      const voters = (votes.voters.get(ballot) ?? new Set()).add(node);
      votes.voters.set(ballot, voters);
      if (voters.size < majorityOf(members.size)) return votes;
      votes.chosen = event;
      votes.voters.clear();
      return votes;
    },
  };
}
