/** A cluster of partitioned-store nodes under virtual time, for tests. */
import { crc32 } from 'node:zlib';
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import type { Step } from '../../workloads/transactions.ts';
import { dataNodesOf, isCoreNode } from './layout.ts';
import { partitionedStoreNode } from './node.ts';
import { openSession, type PartitionedStoreSession } from './session.ts';

/** Timeouts for elections that take little simulated time. */
const quickCore = {
  'heartbeat-ms': '20',
  'election-timeout-ms-min': '100',
  'election-timeout-ms-max': '200',
};

/** The core, three data nodes that have the map, and one key owned by each. */
export async function partitionCluster({
  bugs = [],
  options = {},
  partitions = 32,
  seed = 1,
  core = 'started',
}: {
  readonly core?: 'started' | 'never started';
  readonly seed?: number;
  readonly partitions?: number;
  readonly bugs?: readonly string[];
  readonly options?: Readonly<Record<string, string>>;
} = {}) {
  const members = nodeIds(6);
  const ids = dataNodesOf(members) as [NodeId, NodeId, NodeId];
  /** This many keys of the partitions that the node at this index owns at first. */
  const ownedBy = (place: number, count: number): readonly string[] => {
    const owned: string[] = [];
    for (let n = 0; owned.length < count; n++)
      if ((crc32(`key-${n}`) % partitions) % ids.length === place) owned.push(`key-${n}`);
    return owned;
  };
  const keys = ids.map((_, place) => ownedBy(place, 1)[0]) as [string, string, string];
  const settings = {
    members,
    bugs,
    options: { partitions: String(partitions), ...quickCore, ...options },
  };
  const simulation = new Simulation({ seed, program: partitionedStoreNode, settings });
  for (const node of members) if (core === 'started' || !isCoreNode(node)) simulation.start(node);
  await simulation.run(1000);
  let clients = 0;
  const open = (node: NodeId): Promise<PartitionedStoreSession> =>
    simulation.settle(openSession(simulation.clientEnv(node), `c${++clients}`), 5000);
  /** Makes one call at a node. */
  const at = async <T>(
    node: NodeId,
    call: (session: PartitionedStoreSession, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const session = await open(node);
    return simulation.settle(call(session, new AbortController().signal), 10_000);
  };
  return {
    ids,
    keys,
    ownedBy,
    simulation,
    open,
    at,
    get: (node: NodeId, key: string) => at(node, (session, signal) => session.get(key, signal)),
    /** Writes the value to all of the keys in one transaction. */
    write: (node: NodeId, value: number, to: readonly string[] = keys) =>
      at(node, (session, signal) => session.transact(writes(value, to), signal)),
  };
}

/** The steps that write the value to all of the keys. */
export const writes = (value: number, keys: readonly string[]): readonly Step[] =>
  keys.map((key) => ['w', key, value]);
