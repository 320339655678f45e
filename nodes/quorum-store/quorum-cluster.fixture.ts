/** A cluster of quorum-store nodes under virtual time, for tests. */
import { nodeIds, type NodeId } from '../../src/core/model/ids.ts';
import type { SessionError } from '../../src/core/model/error-registry.ts';
import { Simulation } from '../../src/simulator/simulation.ts';
import { quorumStoreNode } from './node.ts';
import { openSession, type QuorumStoreSession } from './session.ts';

export interface QuorumClusterOptions {
  readonly nodes?: number;
  readonly bugs?: readonly string[];
  readonly options?: Readonly<Record<string, string>>;
}

/** Starts the nodes and connects them to each other. */
export async function quorumCluster({ nodes = 5, bugs = [], options = {} }: QuorumClusterOptions) {
  const ids = nodeIds(nodes);
  const simulation = new Simulation({
    seed: 1,
    program: quorumStoreNode,
    settings: { members: ids, bugs, options },
  });
  simulation.startAll();
  await simulation.run(200);
  let clients = 0;
  const at = async <T>(
    node: NodeId,
    call: (session: QuorumStoreSession, signal: AbortSignal) => Promise<T>,
  ): Promise<T> => {
    const opening = openSession(simulation.clientEnv(node), `c${++clients}`);
    const session = await simulation.settle(opening, 5000);
    return simulation.settle(call(session, new AbortController().signal), 10_000);
  };
  return {
    ids,
    simulation,
    get: (node: NodeId, key = 'key') => at(node, (session, signal) => session.get(key, signal)),
    put: (node: NodeId, value: number, key = 'key') =>
      at(node, (session, signal) => session.put(key, value, signal)),
    at,
  };
}

export const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: unknown) => (error as SessionError).code,
  );
