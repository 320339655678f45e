/** The steps of a cluster that build one situation from several faults. */
import type { StepTable } from './description.ts';

export const electionSteps: StepTable = {
  page: 'docs/reference/sweep-steps.md#election-scenarios',
  steps: [
    {
      ids: ['longer-log:leader'],
      what: 'A leader logs writes while it is cut off, and misses an election. It then gets the first chance to be elected',
      finds: 'voters compare only the lengths of logs; conflicting entries are kept or applied',
    },
    {
      ids: ['shorter-log:leader'],
      what: 'A follower misses the last writes, and then gets the first chance to be elected',
      finds: "voters ignore the length of the candidate's log",
    },
    {
      ids: ['unequal-lag:leader'],
      what: 'Two followers fall behind by different amounts. The one that is less behind catches up and leads, and then the other does',
      finds: 'a node leaves a gap when it passes on entries that it has just received',
    },
    {
      ids: ['double-lag:leader'],
      what: 'Two followers fall behind as in `unequal-lag`, and writes are acknowledged while both are away. It needs 5 nodes',
      finds: 'a node leaves a gap in the entries that it passes on, as in ZOOKEEPER-4925',
    },
    {
      ids: ['old-entry:leader'],
      what: 'A former leader is elected again and replicates its old entries. A rival with a newer entry then replaces it, as in figure 8 of the Raft paper',
      finds: 'a leader commits an entry of an older generation by counting its copies',
    },
    {
      ids: ['stale-lease:leader'],
      what: 'A leader is paused and its messages are held back. After an election it wakes up to waiting reads, and then the messages arrive',
      finds: "a pause extends the leader's lease; outdated responses confirm a read",
    },
    {
      ids: ['late-appends:leader'],
      what: "An old leader's entries reach its followers after its successor has committed other entries",
      finds: 'followers obey an old leader',
    },
    {
      ids: ['late-votes:leader'],
      what: 'A candidate receives its votes when it already stands in a later generation',
      finds: 'a candidate counts old votes',
    },
    {
      ids: ['voter-restart:leader'],
      what: 'A node votes, and is killed before it hears from the winner. After its restart, another candidate of the same generation asks for its vote',
      finds: 'the vote or the generation is not stored on disk',
    },
  ],
};

export const patternSteps: StepTable = {
  page: 'docs/reference/sweep-steps.md#steps-from-patterns',
  steps: [
    {
      ids: ['unreachable:leader'],
      patterns: ['leader-and-followers', 'paxos'],
      what: 'No peer can connect to the leader, while the connections that it opens still work. The system must set `stallSecondsMax`',
      finds: 'a leader that can commit nothing never steps down',
    },
    {
      ids: ['waiting-writes:leader'],
      patterns: ['request-waiting-list'],
      what: 'A leader is cut off and replaced, and returns while its clients still wait for their writes',
      finds:
        'responses are matched to requests by log index alone. If waiting writes are sent again, only a system with compare-and-set shows this bug',
    },
    {
      ids: ['early-read:leader'],
      patterns: ['high-water-mark', 'paxos'],
      what: 'Just after its election, a leader is asked for the last writes of its predecessor',
      finds: 'a leader serves reads before its first commit',
    },
    {
      ids: ['rival-proposers:leader'],
      patterns: ['paxos'],
      what: 'A proposer wins without knowing of the previous winner. It needs 5 nodes',
      finds: 'two proposers can choose the same ballot',
    },
    {
      ids: ['missed-elections:leader'],
      patterns: ['generation-clock'],
      what: 'A follower is paused during two elections, and then receives the messages of the later one first. It needs 5 nodes',
      finds: "a message's generation is checked when it arrives, but not when it is handled",
    },
    {
      ids: ['outlived-lease:leader'],
      patterns: ['lease'],
      what: "A leader is paused for longer than its clients' leases, and paused again once it is a follower",
      finds: 'a deposed leader revokes leases',
    },
    {
      ids: ['lost-core:one'],
      patterns: ['consistent-core'],
      what: 'Each data node is cut from the coordinating cluster for longer than its lease, but still reaches its peers and clients',
      finds: 'a node acts on an outdated assignment',
    },
    {
      ids: ['leave:one'],
      patterns: ['fixed-partitions', 'key-range-partitions', 'gossip-dissemination'],
      what: 'A node leaves the cluster and returns. The client must offer `leave-cluster`',
      finds: 'the place of a key depends on the number of nodes',
    },
    {
      ids: ['small-skew:one'],
      patterns: ['clock-bound-wait'],
      what: 'One clock is wrong by 50 to 450 ms',
      finds: "a bound on the clock's error is assumed and never measured",
    },
    {
      ids: ['restart-in-past:all'],
      patterns: ['hybrid-clock'],
      what: 'One clock is a minute ahead, and is corrected while all nodes are down',
      finds: 'timestamps go back after a restart',
    },
    {
      ids: ['stalled-disk:one'],
      patterns: ['heartbeat'],
      what: "A follower's syncs take longer than an election",
      finds: 'heartbeats wait for the disk. The workload `detection` shows this',
    },
    {
      ids: ['slow-quorum:leader'],
      patterns: ['high-water-mark', 'quorum'],
      what: 'A majority has slow disks, loses power just after some writes, and continues without the other nodes',
      finds: 'a copy counts towards the quorum before it is synced',
    },
    {
      ids: ['partial-write:one'],
      patterns: ['leaderless-quorum'],
      what: 'A client reads from the only node that has synced a write. The next read goes to a quorum without that node',
      finds: 'a read does not write the value back to a quorum',
    },
    {
      ids: ['failed-sync:one'],
      patterns: ['write-ahead-log', 'segmented-log'],
      what: 'On each node in turn, one sync fails, and the node later restarts',
      finds: 'a node retries `fsync`, although Linux has dropped the data',
    },
    {
      ids: ['flipped-bit:all'],
      patterns: ['write-ahead-log', 'segmented-log', 'gossip-dissemination'],
      what: 'All nodes restart with a flipped bit in their data, up to 12 times. They may refuse to run until dsp flips it back',
      finds: 'checksums are missing; damage is mistaken for a torn write',
    },
  ],
};

export const membershipSteps: StepTable = {
  page: 'docs/reference/sweep-steps.md#changes-of-members',
  steps: [
    {
      ids: ['member-change:follower'],
      what: 'A follower is cut off and removed, and the leader is killed. dsp then asks to add the follower again, and kills the leader once more',
      finds: 'a restart forgets a change of members',
    },
    {
      ids: ['member-change:leader'],
      what: 'A leader is cut off and asked to remove all other members. It is then replaced and killed. If it refuses, the step counts only if it still claims to lead and `remove` has worked before',
      finds: 'a leader becomes its own majority; a change is not rolled back with the log',
    },
    {
      ids: ['member-change:minority'],
      what: 'Two nodes are removed without their knowledge, and cut off together with a third, while the other two accept a write. It needs five nodes that keep their disks',
      finds: 'removed nodes still count towards a majority',
    },
  ],
};
