/**
 * The parts of a Paxos node that a planted bug (a deliberately wrong implementation, which tests
 * must catch) can replace. Each line gives the pattern that the bugs are listed under, the correct
 * part, and its wrong versions. `nodeParts.with(bugs)` returns the parts for one run.
 */
import { replaceable, replaceableParts } from '../kit/parts.ts';
import { acceptor } from '../patterns/paxos/acceptor.ts';
import { ballots } from '../patterns/paxos/ballot.ts';
import { acceptorBugs, ballotBugs, proposerBugs } from '../patterns/paxos/bugs.ts';
import { proposer } from '../patterns/paxos/proposer.ts';

export const nodeParts = replaceableParts({
  ballots: replaceable('paxos', ballots, ballotBugs),
  acceptor: replaceable('paxos', acceptor, acceptorBugs),
  proposer: replaceable('paxos', proposer, proposerBugs),
});

export type Parts = ReturnType<typeof nodeParts.with>;
