/**
 * A simulated cluster on a quiet host that has settled, for tests; of the replicated log unless
 * told otherwise.
 */
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import type { Cluster } from '../../src/core/seams/runtime.ts';
import type { Traced } from '../../src/core/model/trace.ts';
import { settle } from '../../src/run/phases/settle.ts';
import { outputInMemory } from '../../src/simulator/output.ts';
import { simRuntime, type SimRuntimeOptions } from '../../src/simulator/runtime.ts';
import { clusterSpec, type SpecChanges } from './cluster-spec.ts';

export interface SimulatedCluster extends Cluster {
  /** All that the nodes traced. */
  readonly events: readonly Traced[];
}

/** Writes no files. */
export async function simulatedCluster(
  spec: SpecChanges = {},
  runtimeOptions: SimRuntimeOptions = {},
): Promise<SimulatedCluster> {
  const output = outputInMemory();
  const runtime = simRuntime({ output, ...runtimeOptions });
  const options = { 'sim.conditions': 'calm', ...spec.options };
  const given = clusterSpec({ system: replicatedLog, runFolder: 'nowhere', ...spec, options });
  const cluster = await runtime.start(given, never);
  const unsettled = await settle(cluster, given.system, 30, never);
  if (unsettled !== undefined) throw new Error(`not settled: ${JSON.stringify(unsettled)}`);
  return { ...cluster, events: output.events };
}

const never = new AbortController().signal;
