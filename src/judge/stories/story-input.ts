/**
 * The data from which a finding's story is written: the checkers' input, and the run's topology,
 * wire log and simulator record.
 */
import type { CheckInput } from '../../core/seams/checker.ts';
import type { SimulatedRecord } from '../../core/model/simulated-record.ts';
import type { Topology } from '../../core/model/topology.ts';
import type { WireLog } from '../../core/model/exchange.ts';

export interface StoryInput extends CheckInput, SimulatedRecord {
  readonly topology?: Topology;
  readonly wire?: WireLog | undefined;
}
