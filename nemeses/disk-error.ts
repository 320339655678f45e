/**
 * disk-error: syncs or writes of nodes' disks fail, once or until healed.
 *
 * After a failed sync the content of the disk is unknown: Linux reports the error once and drops
 * what it could not write, so the next sync succeeds without it. A node must therefore exit and
 * rely only on what it reads after a restart. Healing restarts every node whose disk had errors,
 * including those that kept running.
 */
import { z } from 'zod';
import type { DiskErrors } from '../src/core/seams/host-faults.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { isSound, readFaultyDisk, repairDisk, type FaultyDisk } from './faulty-disk.ts';
import { hostFaultNemesis } from './host-fault.ts';
import { choice } from './options.ts';
import { switchField } from './schema/common.ts';

const operations = ['sync', 'write'] as const satisfies DiskErrors['of'][];

export const diskError = hostFaultNemesis<DiskErrors, FaultyDisk>({
  family: 'disk-error',
  description: `makes syncs or writes of nodes' disks fail, once or until healed, and restarts these nodes afterwards`,
  needs: ['nodes.kill', 'disks.fail'],
  install: (cluster, node, { of, lasting }) => disksOf(cluster).fail(node, { of, lasting }),
  heal: repairDisk,
  read: readFaultyDisk,
  isInstalled: ({ errors }, { of, lasting }) => errors?.of === of && errors.lasting === lasting,
  isHealthy: isSound,
  effect: (cluster, { targets, fault }) =>
    diskEffect(cluster, targets, {
      isMet: ({ hits }) => hits.error > 0,
      otherwise: `no ${fault.of} was attempted during the fault`,
    }),

  drawFaults(options) {
    const allowed = choice(options, 'disk-error.of', operations);
    return (random) => ({
      of: random.fork('of').pick(allowed),
      lasting: random.fork('lasting').chance(0.5),
    });
  },
  options: { 'disk-error.of': `which operations fail: ${operations.join(', ')}` },
  fields: () => ({
    of: z.enum(operations).describe('the calls that fail'),
    lasting: switchField('all fail until healing, not only the next'),
  }),
});
