/**
 * The clocks and disks of a cluster, which only some runtimes can change. Under other runtimes,
 * plans that need them are refused.
 */
import { harnessError } from '../src/core/errors.ts';
import type { Clocks, Disks } from '../src/core/seams/host-faults.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';

/** The nodes' clocks; throws if the runtime cannot change them. */
export function clocksOf({ clocks }: Cluster): Clocks {
  if (clocks === undefined) throw harnessError('this runtime cannot change clocks');
  return clocks;
}

/** The nodes' disks; throws if the runtime cannot change them. */
export function disksOf({ disks }: Cluster): Disks {
  if (disks === undefined) throw harnessError('this runtime cannot change disks');
  return disks;
}
