/**
 * A node of the partitioned store. The first three are the core: a replicated log that has the map
 * of partitions. The other nodes each own some of the keys, and serve any client by asking the
 * owners of the keys.
 *
 *   client ── service ─┬─ coordinator ── participants ─┬─ this node's own keys ── log on disk
 *                      └─ reading                      └─ channels to the other data nodes
 *             assignment ── the core's map, lease and watch
 */
import { acceptedConnections } from '../kit/accepted-connections.ts';
import { exitAfterError } from '../kit/give-up.ts';
import { listenOnNodePort } from '../kit/listen.ts';
import { logEntriesMax } from '../kit/log-bound.ts';
import { startDemoNode } from '../kit/start-node.ts';
import { timedPeers } from '../kit/timed-peers.ts';
import { replicatedLogNode } from '../replicated-log/node.ts';
import type { Env } from '../sdk/env.ts';
import type { NodeProgram, NodeSettings } from '../sdk/program.ts';
import { assignment } from './assignment.ts';
import { coreNodes, dataNodesOf, isCoreNode } from './layout.ts';
import { readCall, type PeerMessage } from './messages.ts';
import { readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { scanning } from './scanning.ts';
import { serveClients } from './service.ts';
import { openStorage } from './storage.ts';
import { openStoreClock } from './store-clock.ts';
import { transactionRoles } from './transaction-roles.ts';
import { untilOwned } from './until-owned.ts';

/** The node program. It refuses to start from a damaged disk. */
export const partitionedStoreNode: NodeProgram = (env, settings) =>
  isCoreNode(env.node)
    ? replicatedLogNode(env, { ...settings, members: coreNodes, bugs: [] })
    : startDemoNode(env, (incarnation) => start(env, settings, incarnation));

/** Starts a data node. `incarnation` counts the starts of this node on its disk. */
async function start(env: Env, settings: NodeSettings, incarnation: number): Promise<void> {
  const dataNodes = dataNodesOf(settings.members);
  const options = readOptions(settings.options);
  const parts = nodeParts.with(settings.bugs);
  const failed = (error: unknown): void => exitAfterError(env, error);
  const storage = await openStorage(env, options, parts, failed);
  const others = dataNodes.filter((id) => id !== env.node);
  const storeClock = await openStoreClock(env, { ...settings, options, parts });
  const { clock, waits } = storeClock;
  const { send, receiver } = timedPeers<PeerMessage>(env, {
    others,
    incarnation,
    clock,
    receive(from, message) {
      const { kind } = message;
      if (kind === 'hand-over' || kind === 'handed-over') moves.receive(from, message);
      else if (kind === 'scan' || kind === 'scanned') scans.receive(from, message);
      else roles.receive(from, message);
    },
    failed,
  });
  const common = { incarnation, options, parts, storage };
  const { partitions, begin } = assignment(env, { ...common, clock, dataNodes, failed });
  const roles = transactionRoles(env, { ...common, storeClock, partitions, send });
  const moves = begin(roles.locks, send);
  const scans = scanning(env, { ...common, clock, partitions, locks: roles.locks, send });
  const { accept, fromPeers } = acceptedConnections({
    others,
    receiver,
    readCall,
    serve: serveClients({
      untilOwned: untilOwned(env, partitions),
      leave: moves.leave,
      scan: scans.scan,
      clock,
      receiveClientTime: parts.receiveClientTime,
      waits,
      ...roles,
      transactionsMax: options['transactions-max'],
      failed,
    }),
  });
  // The node reports these sizes with their limits for an idle node, so that leaks show.
  const held = () => ({
    'unfinished transactions': { count: roles.coordinator.size, max: 0 },
    'transactions that hold keys': { count: roles.locks.size, max: 0 },
    'connections from peers': { count: fromPeers.count(), max: others.length },
    'log entries': { count: storage.log.size, max: logEntriesMax(options, 0) },
  });
  await listenOnNodePort(env, incarnation, {
    status: () => ({
      node: env.node,
      role: 'member',
      leader: undefined,
      // There are no terms here: 1 means that the node has the whole map, and is ready.
      generation: storage.holdings.map.length < options.partitions ? 0 : 1,
      held: held(),
    }),
    accept,
  });
}
