/** slow-disk: syncs take as long as on a worn or shared disk. */
import { z } from 'zod';
import { logUniform } from '../src/core/random.ts';
import type { DiskReading } from '../src/core/seams/host-faults.ts';
import { hostFaultNemesis } from './host-fault.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { switchField } from './schema/common.ts';

/** The fields of a `start`, besides its target. */
export interface SlowDiskFault {
  readonly syncMs: number;
  /** On a server's disk, writes to a file can finish in the second half of its sync. */
  readonly overlaps?: true;
}

const syncMsMin = 20;
const syncMsMax = 500;

export const slowDisk = hostFaultNemesis<SlowDiskFault, DiskReading>({
  family: 'slow-disk',
  description: `makes every sync of nodes' disks take ${syncMsMin} to ${syncMsMax} ms`,
  needs: ['disks.slow'],
  install: (cluster, node, { syncMs, overlaps }) => disksOf(cluster).slow(node, syncMs, overlaps),
  heal: (cluster, node) => disksOf(cluster).heal(node),
  read: (cluster, node) => disksOf(cluster).read(node),
  isInstalled: (reading, { syncMs }) => reading.syncMs === syncMs,
  isHealthy: ({ syncMs, usualSyncMs }) => syncMs === usualSyncMs,
  effect: (cluster, { targets }) =>
    diskEffect(cluster, targets, {
      isMet: ({ hits }) => hits.slow > 0,
      otherwise: 'no sync was attempted during the fault',
    }),

  drawFaults: (_, isReal) => (random) => ({
    syncMs: Math.round(logUniform(random.fork('sync'), syncMsMin, syncMsMax)),
    // Not always: such a sync takes effect sooner, so a crash loses fewer early acknowledgements.
    ...(isReal === true && random.fork('overlaps').chance(0.5) && { overlaps: true }),
  }),
  fields: () => ({
    syncMs: z.number().min(0).describe('how long each sync takes'),
    overlaps: switchField('writes to a file can finish during its sync'),
  }),
});
