/** What each kind of node gives the simulator's runtime. */
import type { Cluster, Links } from '../core/seams/runtime.ts';
import type { HealthChecks } from '../runtimes/health.ts';
import type { SimulatedProgram, Simulation } from './simulation.ts';
import type { SteppedDatabases } from './stepped/databases.ts';

/** The programs of a cluster's nodes, and how clients and health checks reach them. */
export interface SimulatedNodes extends Pick<Cluster, 'connect' | 'lost' | 'clientAddresses'> {
  readonly program: SimulatedProgram;
  readonly health: Pick<HealthChecks, 'status' | 'canBeSetUp'>;
  /** Overrides for the default link probes and faults. */
  readonly links?: Partial<Links>;
  /** Further members for the `Cluster` object. */
  readonly members?: Partial<
    Pick<Cluster, 'explain' | 'messageCounts' | 'seenTraffic' | 'toxiproxy' | 'listeningPorts'>
  >;
  readonly databases?: SteppedDatabases;
  /** Called once, before any node starts. */
  join(simulation: Simulation, resources: AsyncDisposableStack): void;
}
