/**
 * The log of ZooKeeper, 3.5 to 3.9 (`Leader`, `Learner`, `FastLeaderElection`), in any layout.
 *
 * A generation is an epoch. The rounds of an election (`n.round`) are not: they start again with
 * the process, and a server changes its vote within one. Nor does "LEADING" make a leader: two
 * servers may log it, and propose the same epoch. One leads once a quorum has stored its epoch and
 * acknowledged its NEWLEADER message, so these acknowledgements are the votes.
 *
 * The epoch with which a server starts is left out. It is read from `currentEpoch`, which is
 * renamed without a sync of the folder, so a power loss may take it back. What keeps the server out
 * of older epochs is `acceptedEpoch`, which it does not log.
 */
import type { LogMapping, MappingOutput } from '../../src/core/seams/events.ts';
import { LoggedLeadership, type LineRule, ruleReader, severalGroupsError } from './line-rules.ts';

const newElection = /\bNew election\. My id = +(\d+)/;

export const zookeeper: LogMapping = {
  description: 'ZooKeeper',
  patterns: ['leader-and-followers', 'generation-clock'],
  signature: newElection,
  begin: (output) => ruleReader(/zxid|current epoch/, rulesFor(output)),
};

function rulesFor(output: MappingOutput): LineRule[] {
  const leadership = new LoggedLeadership(output);
  let ownId: string | undefined;
  let latestEpoch: number | undefined;
  const enter = (generation: number): void => {
    latestEpoch = generation;
    output.emit('generation-entered', { generation });
  };
  return [
    [
      newElection,
      ([id]) => {
        if (ownId !== undefined && id !== ownId) throw severalGroupsError();
        ownId = id;
        output.identify(id!);
        leadership.end('began a new election');
      },
    ],
    [
      /\bNotification: /,
      (_, { text }) => {
        const epoch = ownId === undefined ? undefined : epochOfOwnProposal(text, ownId);
        if (epoch === undefined) return;
        latestEpoch ??= epoch;
        // Another thread logs notifications, possibly after the election has ended.
        if (epoch > latestEpoch) enter(epoch);
      },
    ],
    [/\bSet the current epoch to (\d+)/, ([epoch]) => enter(Number(epoch))],
    [
      /\bHave quorum of supporters, sids: ([\d\s,[\]]+); starting up .{0,40} zxid: (0x[\da-f]+)/,
      ([supporters, zxid]) => {
        const generation = Number(BigInt(zxid!) >> 32n);
        enter(generation);
        // While the membership changes, there is one list for each configuration.
        for (const from of new Set(supporters!.match(/\d+/g)))
          output.emit('vote-received', { generation, from });
        leadership.begin(generation);
      },
    ],
  ];
}

/**
 * A notification has the epoch of the server that it proposes. A server opens each election by
 * proposing itself to all, itself included, with the epoch on its disk.
 */
function epochOfOwnProposal(text: string, ownId: string): number | undefined {
  const field = (name: string): string | undefined => {
    // 3.5 prints `2 (n.sid)`, and later versions `n.sid:2`.
    const match = new RegExp(String.raw`n\.${name}:(\w+)|\b(\w+) \(n\.${name}\)`, 'i').exec(text);
    return match?.[1] ?? match?.[2];
  };
  const isOwn = field('sid') === ownId && field('leader') === ownId && field('state') === 'LOOKING';
  const epoch = Number(field('peerEpoch'));
  // An observer proposes the smallest long.
  return isOwn && Number.isSafeInteger(epoch) ? epoch : undefined;
}
