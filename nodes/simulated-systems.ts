/** The systems that the simulator can run: those whose nodes are our own programs, by name. */
import type { Session } from '../src/core/seams/system.ts';
import { partitionedStoreNode } from './partitioned-store/node.ts';
import { openClusterSession, type ClusterContext } from './partitioned-store/session.ts';
import { paxosNode } from './paxos/node.ts';
import { openPaxosSession } from './paxos/session.ts';
import { quorumStoreNode } from './quorum-store/node.ts';
import { openSession as openQuorumSession } from './quorum-store/session.ts';
import { gossipNode } from './gossip/node.ts';
import { openSession as openGossipSession } from './gossip/session.ts';
import { replicatedLogNode } from './replicated-log/node.ts';
import { openSession, type SessionContext } from './replicated-log/session.ts';
import type { ClientEnv } from './kit/node-connection.ts';
import type { NodeProgram } from './sdk/program.ts';

/** Additional input for a simulated client's session. */
export interface SimulatedContext extends SessionContext, ClusterContext {}

export interface SimulatedSystem {
  readonly program: NodeProgram;
  /** Opens a client's session with the node that `env` connects to. */
  readonly connect: (env: ClientEnv, client: string, context: SimulatedContext) => Promise<Session>;
  /**
   * Its nodes send only what JSON can express, and neither sender nor receiver changes it later.
   * The simulator then does not copy their frames, unless a bug is planted.
   */
  readonly hasImmutableFrames?: boolean;
}

export const simulatedSystems: Readonly<Record<string, SimulatedSystem>> = {
  'replicated-log': { program: replicatedLogNode, connect: openSession, hasImmutableFrames: true },
  'quorum-store': { program: quorumStoreNode, connect: openQuorumSession },
  gossip: { program: gossipNode, connect: openGossipSession },
  'partitioned-store': {
    program: partitionedStoreNode,
    connect: (_, client, cluster) => openClusterSession(client, cluster),
  },
  paxos: { program: paxosNode, connect: openPaxosSession },
};
