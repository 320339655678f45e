/**
 * Finds clues about the sizes of quorums. A clue is a sentence that explains a finding from the
 * nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported).
 */
import { clue, clueFinder } from '../../../src/core/seams/clue.ts';

const quorumSizes = clueFinder({
  name: 'quorum-sizes',
  acceptsObserved: true,
  reads: ['quorums-chosen'],
  *find([chosen], { type }) {
    if (chosen === undefined || type !== 'not-linearizable') return;
    const { read, write, members } = chosen;
    yield clue(
      `There is no leader: a read waits for ${read} and a write for ${write} of ${members} replicas, so they ${read + write > members ? 'always' : 'need not'} overlap`,
    );
  },
});

export const leaderlessQuorumClues = [quorumSizes];
