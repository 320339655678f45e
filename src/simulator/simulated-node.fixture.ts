/** A single simulated node without a program, for tests of code that needs an Env. */
import type { Env } from '../../nodes/sdk/env.ts';
import { nodeId, type NodeId } from '../core/model/ids.ts';
import { FlatFolder } from '../runtimes/disks/model/flat-folder.ts';
import { Simulation } from './simulation.ts';

export interface SimulatedNode {
  readonly simulation: Simulation;
  readonly id: NodeId;
  /** The node's files, which a test may change behind its back. */
  readonly folder: FlatFolder;
  /** The Env of the node's current process. */
  readonly env: () => Env;
  /** Ends the node by a kill or a power failure, and restarts it on the same disk. */
  restart(how: 'kill' | 'power-loss'): void;
  /** Runs until the promise settles. */
  settle<T>(promise: Promise<T>): Promise<T>;
}

export function simulatedNode(seed: number | string = 1): SimulatedNode {
  const id = nodeId(1);
  let env: Env | undefined;
  const simulation = new Simulation({
    seed,
    settings: { members: [id], bugs: [], options: {} },
    program: async (given) => void (env = given),
  });
  simulation.start(id);
  return {
    simulation,
    id,
    folder: new FlatFolder(simulation.disk(id)),
    env: () => env!,
    restart(how) {
      if (how === 'kill') simulation.kill(id);
      else simulation.losePower(id);
      simulation.start(id);
    },
    settle: (promise) => simulation.settle(promise, 60_000),
  };
}
