/**
 * The parts of a quorum store's node that a planted bug (a deliberately wrong implementation, which
 * tests must catch) can replace. Each line gives the pattern that the bugs are listed under, the
 * correct part, and its wrong versions. `nodeParts.with(bugs)` returns the parts for one run.
 */
import { replaceable, replaceableParts } from '../kit/parts.ts';
import { lamportClockBugs } from '../patterns/lamport-clock/bugs.ts';
import { openLamportClock } from '../patterns/lamport-clock/lamport-clock.ts';
import { quorumReadBugs, quorumsBugs } from '../patterns/leaderless-quorum/bugs.ts';
import { quorumRead } from '../patterns/leaderless-quorum/leaderless-quorum.ts';
import { chooseQuorums } from '../patterns/leaderless-quorum/quorums.ts';
import { versionVectorBugs } from '../patterns/version-vector/bugs.ts';
import { makeVersionVectors } from '../patterns/version-vector/version-vector.ts';

export const nodeParts = replaceableParts({
  quorumRead: replaceable('leaderless-quorum', quorumRead, quorumReadBugs),
  chooseQuorums: replaceable('leaderless-quorum', chooseQuorums, quorumsBugs),
  openLamportClock: replaceable('lamport-clock', openLamportClock, lamportClockBugs),
  versionVectors: replaceable('version-vector', makeVersionVectors, versionVectorBugs),
});

export type Parts = ReturnType<typeof nodeParts.with>;
