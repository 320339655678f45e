/** What an operator does to a running etcd, through its JSON gateway. */
import type { NodeId } from '../../src/core/model/ids.ts';
import type { MaintenanceContext, MaintenanceTask } from '../../src/core/seams/maintenance.ts';
import type { Address } from '../../src/core/seams/node.ts';
import { hostClock, nsPerMs, sleep } from '../../src/core/time.ts';
import { HttpConnection } from '../sdk/host/http-connection.ts';
import { withStatusConnection } from '../sdk/host/status-connections.ts';
import { callGateway, type GatewayJson } from './gateway.ts';
import { askRaftStatus, noMember } from './raft-status.ts';
import { revisionIn } from './requests.ts';

export const etcdMaintenance = {
  compact: {
    description: 'discards all old revisions',
    target: 'one',
    async perform(context) {
      const call = callerAt(context.node, context);
      const revision = revisionIn(await call('maintenance/status'));
      // With `physical`, the response waits until the old revisions are gone from the disk.
      await call('kv/compaction', { revision, physical: true });
      return { revision };
    },
  },

  defragment: {
    description: 'rewrites the database file of one member',
    target: 'one',
    async perform(context) {
      const call = callerAt(context.node, context);
      const bytesBefore = Number((await call('maintenance/status'))['dbSize']);
      await call('maintenance/defragment');
      return { bytesBefore, bytesAfter: Number((await call('maintenance/status'))['dbSize']) };
    },
  },

  'transfer-leadership': {
    description: 'makes the leader hand over to a follower',
    target: 'leader',
    nodesMin: 2,
    perform: transferLeadership,
  },

  'replace-member': {
    description: 'removes a follower from the cluster, and adds it again without its data',
    target: 'follower',
    nodesMin: 3,
    replacesNode: true,
    perform: replaceMember,
  },
} satisfies Record<string, MaintenanceTask>;

/** The response waits until the successor leads, even after Raft has given the transfer up. */
async function transferLeadership(context: MaintenanceContext): Promise<object> {
  const address = context.addressOf(context.node);
  const ended = new AbortController();
  const signal = AbortSignal.any([context.signal, ended.signal]);
  const call = callerOf(address, signal);
  const successor = context.others[0]!;
  const { ID } = (await membersAt(call)).find(({ name }) => name === successor)!;
  await Promise.race([
    call('maintenance/transfer-leadership', { targetID: ID }),
    rejectIfAbandoned(address, ID, signal),
  ]).finally(() => ended.abort());
  return { successor };
}

/** A single poll may overtake the request. */
const abandonment = { polls: 4, pollMs: 250 };

async function rejectIfAbandoned(
  address: Address,
  successorId: string,
  signal: AbortSignal,
): Promise<never> {
  for (let polls = 0; polls < abandonment.polls;) {
    await sleep(hostClock, abandonment.pollMs * nsPerMs, signal);
    const raft = await withStatusConnection(address, signal, (connection) =>
      askRaftStatus(connection, signal),
    );
    const isPending =
      !raft || raft.isTransferring || [noMember, successorId].includes(raft.leaderId);
    polls = isPending ? 0 : polls + 1;
  }
  throw new Error('the leader gave up the transfer');
}

/**
 * The member is stopped first, because it would exit when it is removed. etcd refuses a change of
 * members until all have been connected for 5 s, so each change is retried. One that got no
 * response may have happened, so each attempt looks at the members first. The data is kept until
 * the end, because etcd panics if a member that was not removed comes back without it.
 */
async function replaceMember(context: MaintenanceContext): Promise<object> {
  const { node, others, kill, startEmpty, retry } = context;
  const call = callerAt(others[0]!, context);
  const { ID, peerURLs } = (await membersAt(call)).find(({ name }) => name === node)!;
  await kill();
  await retry(async () => {
    const isMember = (await membersAt(call)).some((each) => each.ID === ID);
    if (isMember) await call('cluster/member/remove', { ID });
  });
  await retry(async () => {
    const isAdded = (await membersAt(call)).some((each) => each.peerURLs[0] === peerURLs[0]);
    if (!isAdded) await call('cluster/member/add', { peerURLs });
  });
  // A new member exits if the one that it asks for the members has not applied the change yet.
  for (const other of others)
    await retry(async () => {
      const members = await membersAt(callerAt(other, context));
      if (!members.some((each) => each.ID !== ID && each.peerURLs[0] === peerURLs[0]))
        throw new Error(`${other} does not list the new member`);
    });
  await startEmpty();
  const added = (await membersAt(call)).find((each) => each.peerURLs[0] === peerURLs[0]);
  return { removedId: ID, addedId: added?.ID };
}

interface Member {
  readonly ID: string;
  /** Absent until it has started. */
  readonly name?: string;
  readonly peerURLs: readonly string[];
}

type Call = (path: string, body?: GatewayJson) => Promise<GatewayJson>;

export const membersAt = async (call: Call): Promise<readonly Member[]> =>
  (await call('cluster/member/list'))['members'] as Member[];

const callerAt = (node: NodeId, { addressOf, signal }: MaintenanceContext): Call =>
  callerOf(addressOf(node), signal);

/** Returns a function that calls the node's gateway, each time on a new connection. */
export const callerOf =
  (address: Address, signal: AbortSignal): Call =>
  async (path, body = {}) => {
    const connection = await HttpConnection.open(address, signal);
    try {
      return await callGateway(connection, path, body, signal);
    } finally {
      connection.close();
    }
  };
