/**
 * Finds clues about participants that disagree, and keys that were not locked. A clue is a sentence
 * that explains a finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { aboutRestart, clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';

/**
 * When one participant committed a transaction and another aborted it: reports whether its id was
 * reused, or its coordinator restarted in between.
 */
const splitOutcome = clueFinder({
  name: 'split-outcome',
  reads: ['transaction-ended', 'started'],
  *find(events, { evidence }) {
    const [first, second] = only(evidence, 'transaction-ended');
    if (first === undefined || second === undefined) return;
    const ends = only(events, 'transaction-ended').filter(
      ({ transaction, node }) => transaction === first.transaction && node === first.node,
    );
    // An id begins with the name of its coordinator.
    const [coordinator] = first.transaction.split('.', 1);
    const start = lastAt(only(events, 'started'), { node: coordinator, timeNs: second.timeNs });
    const order = `${second.node} ${second.as} it ${offsetText(second.timeNs, first.timeNs)} ${first.node} had ${first.as} it`;
    // Two ends are normal, because a decision that is sent again may be written twice. More suggest
    // a reused id.
    if (ends.length > 2)
      yield clue(
        `${first.node} ended a transaction with this same id ${ends.length} times in the run`,
      );
    else if (start && start.timeNs > first.timeNs)
      yield aboutRestart(
        clue(`${order}; the coordinator ${coordinator} had restarted in between`, [
          start,
          'restarted',
        ]),
      );
    else
      yield clue(
        `${order}; a commit needs the votes of both, and the coordinator ${coordinator} did not restart in between`,
      );
  },
});

/** Reports a restarted participant that acknowledged a commit without ever applying it. */
const skippedCommit = clueFinder({
  name: 'skipped-commit',
  reads: ['commit-skipped', 'transaction-ended', 'started'],
  *find(events) {
    const ended = new Set(
      only(events, 'transaction-ended').map(({ node, transaction }) => `${node} ${transaction}`),
    );
    const starts = only(events, 'started');
    for (const event of only(events, 'commit-skipped')) {
      const { node, transaction, timeNs } = event;
      const start = lastAt(starts, event);
      if (start && start.incarnation > 1 && !ended.has(`${node} ${transaction}`))
        yield clue(
          `${offsetText(timeNs, start.timeNs)} its restart, ${node} acknowledged the commit of transaction ${transaction} without holding it as prepared, and never reported applying it`,
          [start, 'restarted'],
          [event, `skipped the commit of ${transaction}`],
        );
    }
  },
});

/** Reports that two transactions held the lock of the finding's key at the same time. */
const sharedKey = clueFinder({
  name: 'shared-key',
  acceptsObserved: true,
  reads: ['key-shared'],
  *find(events, { key }) {
    for (const event of events)
      if (event.key === key)
        yield clue(
          `${event.node} gave the lock of ${key} to transaction ${event.transaction} while ${event.other}, which had locked it before, was neither committed nor aborted`,
          [event, `locked ${key} for a second transaction`],
        );
  },
});

export const twoPhaseCommitClues = [splitOutcome, skippedCommit, sharedKey];
