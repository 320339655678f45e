/**
 * The invariant that an elected leader has every committed entry (Raft's leader completeness).
 *
 * Generations give the order, so no times are needed: what the leader of generation 4 has committed
 * must be in the log with which any node wins generation 5 or a later one. Only a leader's own mark
 * is used, because that of a follower does not say in which generation the entry was committed.
 */
import { isFromStatus, type Observed } from '../../../src/core/model/observed.ts';
import { type Caveat, violated } from '../../../src/core/seams/invariant.ts';
import { observedInvariant } from '../../../src/core/seams/observed-invariant.ts';
import { firstViolation } from '../observed-judges.ts';

type Candidacy = Observed<'election-started'>;
type Mark = Observed<'high-water-mark-moved'>;

interface StreamState {
  candidacy?: Candidacy;
  /** The generation that the node leads. */
  led?: number | undefined;
  /** The latest mark of a status, which may already belong to the next generation. */
  unconfirmed?: Mark | undefined;
}

export const leadersHoldCommittedEntries = observedInvariant({
  name: 'leaders-hold-committed-entries',
  description: 'no node is elected with a log that is behind what an earlier leader has committed',
  needs: {
    fields: {
      'election-started': ['generation', 'lastIndex', 'lastGeneration'],
      'leader-elected': ['generation'],
      'leader-followed': [],
      'leader-stepped-down': [],
      'high-water-mark-moved': ['mark', 'generation'],
    },
    events: [['election-started'], ['leader-elected'], ['high-water-mark-moved']],
    situation: 'an election after a leader has moved its high-water mark',
    order: 'stream',
  },
  begin(group) {
    const streams = new Map<string, StreamState>();
    /** By generation, the candidacy that won it, and the last mark of its leader. */
    const won = new Map<number, Candidacy>();
    const marks = new Map<number, Mark>();
    let hasLoggedMarks = false;
    const judge = (candidacy: Candidacy) => {
      const earlier = [...marks.values()].filter((mark) => {
        if (mark.generation >= candidacy.generation) return false;
        // The status of a leader that is elected again may still show its old generation.
        return !isFromStatus(mark) || mark.node !== candidacy.node;
      });
      if (earlier.length > 0) group.countCase();
      const lacking = earlier.findLast(
        (mark) =>
          isBehind(candidacy, mark, won.get(mark.generation)) && group.allKeptData(mark, candidacy),
      );
      return lacking && violated(lackText(candidacy, lacking), [lacking, candidacy]);
    };
    return {
      onEvent(event) {
        const state = streams.getOrInsertComputed(group.streamOf(event), () => ({}));
        if (event.event === 'high-water-mark-moved') {
          if (event.generation !== state.led) return undefined;
          hasLoggedMarks ||= !isFromStatus(event);
          const mark = isFromStatus(event) ? state.unconfirmed : event;
          state.unconfirmed = event;
          if (mark?.generation === state.led) marks.set(mark.generation, mark);
          return undefined;
        }
        state.led = event.event === 'leader-elected' ? event.generation : undefined;
        if (event.event === 'election-started') state.candidacy = event;
        else if (state.candidacy !== undefined && state.candidacy.generation === state.led)
          won.set(state.led, state.candidacy);
        return undefined;
      },
      atEnd: () => firstViolation(won.values(), judge),
      caveat: () => (hasLoggedMarks ? undefined : sampledMarks(won, marks)),
    };
  },
});

/** A status is a sample, so it can miss the very commits that the next leader lacks. */
function sampledMarks(
  won: ReadonlyMap<number, Candidacy>,
  marks: ReadonlyMap<number, Mark>,
): Caveat | undefined {
  const candidacy = won.get(Math.max(...won.keys()));
  if (candidacy === undefined) return undefined;
  const mark = [...marks.values()].findLast(({ generation }) => generation < candidacy.generation);
  if (mark === undefined) return undefined;
  return {
    summary:
      "polling the status can miss a leader's last commits, and so a violation of leaders-hold-committed-entries; map the message that a node prints for a commit to the event high-water-mark-moved (docs/guides/events.md)",
    events: [mark, candidacy],
  };
}

/** `committer` is the candidacy of the leader that moved the mark, if that was observed. */
function isBehind(candidacy: Candidacy, mark: Mark, committer: Candidacy | undefined): boolean {
  if (candidacy.lastIndex < mark.mark) return true;
  // Entries beyond those that the leader was elected with are of its own generation.
  const isOwnEntry = committer?.node === mark.node && mark.mark > committer.lastIndex;
  // 0 stands in where a log line does not have the generation of the last entry.
  return isOwnEntry && candidacy.lastGeneration > 0 && candidacy.lastGeneration < mark.generation;
}

const lackText = ({ node, generation, lastIndex, lastGeneration }: Candidacy, mark: Mark): string =>
  `${node} won generation ${generation} with a log that ends in entry ${lastIndex} of generation ${lastGeneration}, but ${mark.node} had committed entry ${mark.mark} in generation ${mark.generation}`;
