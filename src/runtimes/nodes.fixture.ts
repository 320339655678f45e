/** Fake nodes that start, respond and end under a test's control, without real processes. */
import type { NodeId } from '../core/model/ids.ts';
import type { NodeState } from '../core/seams/runtime.ts';
import type { System } from '../core/seams/system.ts';
import { soleRole } from '../core/model/topology.ts';
import type { Launch, RunningNode } from './running-node.ts';

export interface StagedNode extends RunningNode {
  readonly node: NodeId;
  readonly now: () => NodeState;
  /** Whether it responds to the controller. */
  responds: boolean;
  /** The signals that it has received and ignored. */
  readonly signals: readonly string[];
  /** Makes it exit by itself. */
  end(how: string): void;
}

/** The environment of the fake nodes. */
export interface Stage {
  readonly launch: Launch;
  readonly system: System;
  /** All nodes launched so far, in their order. */
  readonly launched: readonly StagedNode[];
  alive(): readonly NodeId[];
}

/**
 * A launch takes until the promise of `cue` settles and fails if it rejects. The promise's value
 * decides whether the node responds at once.
 */
export function openStage(cue: (node: NodeId) => Promise<boolean> = async () => true): Stage {
  const launched: StagedNode[] = [];
  return {
    launched,
    alive: () => launched.filter(({ now }) => now() !== 'dead').map(({ node }) => node),
    async launch(node) {
      const responds = await cue(node);
      const staged = stagedNode(node, launched.length, responds);
      launched.push(staged);
      return staged;
    },
    system: {
      name: 'staged',
      description: 'nodes of a test',
      nodesMin: 1,
      offers: [],
      bugs: [],
      patterns: [],
      options: {},
      connect: () => Promise.reject(new Error('a staged node has no clients')),
      sessions: { followLeader: true, pooled: true },
      roles: {
        [soleRole]: {
          ports: { client: 1, peers: [2] },
          settled: () => true,
          probe: { greets: false, ask: new Uint8Array([1]) },
          async status({ port }, _timeoutMs, node) {
            const staged = launched[port]!;
            if (!staged.responds || staged.now() !== 'running') throw new Error('no response');
            return { node, role: 'member', leader: undefined, generation: port };
          },
        },
      },
    },
  };
}

/** The port is the number of the launch. */
function stagedNode(node: NodeId, port: number, responds: boolean): StagedNode {
  let state: NodeState = 'running';
  const signals: string[] = [];
  const { promise: ended, resolve } = Promise.withResolvers<string>();
  const end = (how: string) => {
    state = 'dead';
    resolve(how);
  };
  return {
    node,
    now: () => state,
    responds,
    end,
    address: { host: 'staged', port, others: {} },
    ended,
    state: async () => state,
    kill: async () => end('SIGKILL'),
    async signal(name = 'SIGTERM') {
      signals.push(name);
      return name;
    },
    signals,
    pause: async () => void (state = 'paused'),
    resume: async () => void (state = 'running'),
  };
}
