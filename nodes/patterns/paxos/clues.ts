/**
 * Finds clues about ballots, promises and the values that proposers chose. A clue is a sentence
 * that explains a finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `evidence` is the events that broke an invariant. Its `calls` are client
 * operations, each with its function `f`. `only` filters events by type. `lastAt(events, x)` is the
 * last event at the node of `x`, up to the time of `x`. `offsetText(a, b)` describes time `a`
 * relative to `b`, as in "35 ms before". A clue's `[event, text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, nodesOf, only } from '../../../src/core/seams/clue.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/** Reports a member that promised a lower ballot after a higher one. */
const brokenPromise = clueFinder({
  name: 'broken-promise',
  reads: ['ballot-promised', 'started'],
  *find(events) {
    const promises = new Map<string, Traced<'ballot-promised'>>();
    const starts = only(events, 'started');
    for (const event of only(events, 'ballot-promised')) {
      const { node, ballot } = event;
      const before = promises.get(node);
      promises.set(node, event);
      if (before === undefined || before.ballot <= ballot) continue;
      const hasRestarted = (lastAt(starts, event)?.timeNs ?? 0) > before.timeNs;
      yield clue(
        `${node} had promised ballot ${before.ballot}, and ${hasRestarted ? 'after a restart' : 'without a restart'} took part in the lower ballot ${ballot}`,
        [before, `promised ballot ${before.ballot}`],
        [event, `promised the lower ballot ${ballot}`],
      );
    }
  },
});

/** Reports two members that won the same ballot. `leader-elected` has it as `generation`. */
const sharedBallot = clueFinder({
  name: 'shared-ballot',
  acceptsObserved: true,
  reads: ['leader-elected', 'ballot-promised'],
  *find(events) {
    // Only Paxos promises ballots. Other systems trace `leader-elected` too.
    if (only(events, 'ballot-promised').length === 0) return;
    for (const [ballot, [first, second]] of Map.groupBy(
      only(events, 'leader-elected'),
      ({ generation }) => generation,
    ))
      if (first && second && first.node !== second.node)
        yield clue(
          `${first.node} and ${second.node} both proposed with the same ballot ${ballot}`,
          [first, `won ballot ${ballot}`],
          [second, `won ballot ${ballot}`],
        );
  },
});

/** Reports which members accepted which value for the finding's slot, in the last three rounds. */
const votesOfSlot = clueFinder({
  name: 'votes-of-slot',
  reads: ['value-accepted', 'ballot-promised'],
  *find(events, { evidence, members, toNs }) {
    const slot = only(evidence, 'value-chosen', 'value-accepted')[0]?.slot;
    const votes = only(events, 'value-accepted').filter(
      (vote) => vote.slot === slot && vote.timeNs <= toNs,
    );
    const rounds = [
      ...Map.groupBy(votes, ({ ballot, value }) => `${value} in ballot ${ballot}`),
    ].slice(-3);
    const last = votes.at(-1);
    if (last === undefined) return;
    // The promises for the last ballot from members that had already accepted another value. The
    // proposer should have learned of that value from them.
    const promisesWithEarlierValue = only(events, 'ballot-promised').filter(
      ({ node, ballot, timeNs }) =>
        ballot === last.ballot &&
        timeNs <= toNs &&
        votes.some(
          (vote) =>
            vote.node === node &&
            vote.timeNs < timeNs &&
            vote.ballot < ballot &&
            vote.value !== last.value,
        ),
    );
    const promised =
      promisesWithEarlierValue.length === 0
        ? ''
        : `; ${nodesOf(promisesWithEarlierValue)} had already accepted the earlier value when promising ballot ${last.ballot}`;
    yield clue(
      `For slot ${slot}, of ${members} members ${rounds.map(([vote, voters]) => `${nodesOf(voters)} accepted ${vote}`).join(', then ')}${promised}`,
    );
  },
});

/** Reports a read that a new leader served before it had applied a slot that was already chosen. */
const unfinishedRound = clueFinder({
  name: 'unfinished-round',
  reads: ['value-chosen', 'leader-elected'],
  *find(events, { calls: [read] }) {
    if (read?.f !== 'read') return;
    const at = { node: read.node, timeNs: read.toNs };
    const chosen = only(events, 'value-chosen');
    const elected = lastAt(only(events, 'leader-elected'), at);
    const lastChosen = lastAt(chosen, at);
    if (lastChosen === undefined || elected === undefined) return;
    const ahead = chosen.findLast(
      ({ slot, timeNs }) => slot > lastChosen.slot && timeNs < elected.timeNs,
    );
    if (ahead !== undefined)
      yield clue(
        `The read returned ${offsetText(read.toNs, elected.timeNs)} ${elected.node} had won its ballot, when it knew only the slots up to ${lastChosen.slot}; slot ${ahead.slot} had been chosen before that election`,
        [elected, `won ballot ${elected.generation}`],
      );
  },
});

export const paxosClues = [brokenPromise, sharedBallot, votesOfSlot, unfinishedRound];
