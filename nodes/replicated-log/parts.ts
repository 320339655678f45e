/**
 * The parts of a replicated log's node that a planted bug (a deliberately wrong implementation,
 * which tests must catch) can replace. `nodeParts.with(bugs)` returns the parts for one run.
 *
 * The arguments of `replaceable` are the pattern that the bugs are listed under, the correct part,
 * its wrong versions, and optionally more wrong versions that are listed under other patterns.
 */
import { replaceable, replaceableParts } from '../kit/parts.ts';
import { followerReadsBugs, visibleStateBugs } from '../patterns/follower-reads/bugs.ts';
import { followerReads } from '../patterns/follower-reads/follower-reads.ts';
import { visibleState } from '../patterns/follower-reads/visible-state.ts';
import { generationClockBugs, synchronisationBugs } from '../patterns/generation-clock/bugs.ts';
import { openGenerationClock } from '../patterns/generation-clock/generation-clock.ts';
import {
  conflictingSuffixBugs,
  highWaterMarkBugs,
  truncationBugs,
} from '../patterns/high-water-mark/bugs.ts';
import { reconcile } from '../patterns/high-water-mark/conflicting-suffix.ts';
import { heartbeatBugs } from '../patterns/heartbeat/bugs.ts';
import { peerMonitor } from '../patterns/heartbeat/peer-monitor.ts';
import { highWaterMark } from '../patterns/high-water-mark/high-water-mark.ts';
import { idempotentReceiverBugs } from '../patterns/idempotent-receiver/bugs.ts';
import { idempotentReceiver } from '../patterns/idempotent-receiver/idempotent-receiver.ts';
import { electionBugs, leadershipBugs, votingBugs } from '../patterns/leader-and-followers/bugs.ts';
import { elections } from '../patterns/leader-and-followers/elections.ts';
import { following } from '../patterns/leader-and-followers/following.ts';
import { leadership } from '../patterns/leader-and-followers/leadership.ts';
import { voting } from '../patterns/leader-and-followers/voting.ts';
import { fencingBugs, leaseBugs } from '../patterns/lease/bugs.ts';
import { fencing } from '../patterns/lease/fencing.ts';
import { leases } from '../patterns/lease/lease.ts';
import { amnesiaBugs, electionQuorumBugs, quorumBugs } from '../patterns/quorum/bugs.ts';
import { quorum } from '../patterns/quorum/quorum.ts';
import { correlationBugs, requestWaitingListBugs } from '../patterns/request-waiting-list/bugs.ts';
import { correlation } from '../patterns/request-waiting-list/correlation.ts';
import { requestBatchBugs } from '../patterns/request-batch/bugs.ts';
import { requestBatch } from '../patterns/request-batch/request-batch.ts';
import { requestPipelineBugs } from '../patterns/request-pipeline/bugs.ts';
import { requestPipeline } from '../patterns/request-pipeline/request-pipeline.ts';
import { requestWaitingList } from '../patterns/request-waiting-list/request-waiting-list.ts';
import { lowWaterMarkBugs } from '../patterns/low-water-mark/bugs.ts';
import { lowWaterMark } from '../patterns/low-water-mark/low-water-mark.ts';
import { openSnapshots } from '../patterns/low-water-mark/snapshots.ts';
import { segmentedLogBugs } from '../patterns/segmented-log/bugs.ts';
import { openSegments } from '../patterns/segmented-log/segmented-log.ts';
import { stateWatchBugs } from '../patterns/state-watch/bugs.ts';
import { stateWatch } from '../patterns/state-watch/state-watch.ts';
import { singularUpdateQueueBugs } from '../patterns/singular-update-queue/bugs.ts';
import { updateQueue } from '../patterns/singular-update-queue/singular-update-queue.ts';
import { singleSocketChannelBugs } from '../patterns/single-socket-channel/bugs.ts';
import { singleSocketChannel } from '../patterns/single-socket-channel/single-socket-channel.ts';
import { appliedIndexBugs, writeAheadLogBugs } from '../patterns/write-ahead-log/bugs.ts';
import { openWriteAheadLog } from '../patterns/write-ahead-log/write-ahead-log.ts';

export const nodeParts = replaceableParts({
  openWriteAheadLog: replaceable('write-ahead-log', openWriteAheadLog, writeAheadLogBugs, {
    quorum: amnesiaBugs,
  }),
  openSegments: replaceable('segmented-log', openSegments, segmentedLogBugs),
  openSnapshots: replaceable(
    'low-water-mark',
    openSnapshots,
    {},
    { 'write-ahead-log': appliedIndexBugs },
  ),
  lowWaterMark: replaceable('low-water-mark', lowWaterMark, lowWaterMarkBugs),
  quorum: replaceable('quorum', quorum, quorumBugs),
  openGenerationClock: replaceable('generation-clock', openGenerationClock, generationClockBugs),
  voting: replaceable('leader-and-followers', voting, votingBugs),
  elections: replaceable('leader-and-followers', elections, electionBugs, {
    quorum: electionQuorumBugs,
  }),
  following: replaceable(
    'leader-and-followers',
    following,
    {},
    { 'high-water-mark': truncationBugs, 'generation-clock': synchronisationBugs },
  ),
  leadership: replaceable('leader-and-followers', leadership, leadershipBugs),
  highWaterMark: replaceable('high-water-mark', highWaterMark, highWaterMarkBugs),
  reconcile: replaceable('high-water-mark', reconcile, conflictingSuffixBugs),
  peerMonitor: replaceable('heartbeat', peerMonitor, heartbeatBugs),
  updateQueue: replaceable('singular-update-queue', updateQueue, singularUpdateQueueBugs),
  requestWaitingList: replaceable(
    'request-waiting-list',
    requestWaitingList,
    requestWaitingListBugs,
  ),
  correlation: replaceable('request-waiting-list', correlation, correlationBugs),
  singleSocketChannel: replaceable(
    'single-socket-channel',
    singleSocketChannel,
    singleSocketChannelBugs,
  ),
  requestPipeline: replaceable('request-pipeline', requestPipeline, requestPipelineBugs),
  requestBatch: replaceable('request-batch', requestBatch, requestBatchBugs),
  idempotentReceiver: replaceable(
    'idempotent-receiver',
    idempotentReceiver,
    idempotentReceiverBugs,
  ),
  followerReads: replaceable('follower-reads', followerReads, followerReadsBugs),
  visibleState: replaceable('follower-reads', visibleState, visibleStateBugs),
  stateWatch: replaceable('state-watch', stateWatch, stateWatchBugs),
  leases: replaceable('lease', leases, leaseBugs),
  fencing: replaceable('lease', fencing, fencingBugs),
});

export type Parts = ReturnType<typeof nodeParts.with>;
