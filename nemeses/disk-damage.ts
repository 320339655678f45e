/**
 * disk-damage: a bit flips on nodes' disks while they are down, and they are restarted on the
 * damaged data.
 *
 * A node that detects the damage refuses to start, and stays down until healing flips the bit back.
 * So a correct system loses nothing, and any number of nodes may be affected, as in a power
 * failure. Bits that could belong to an interrupted write are never flipped: a correct log
 * truncates such a write, and must not be made to truncate acknowledged data.
 */
import { harnessError } from '../src/core/errors.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { isSound, readFaultyDisk, repairDisk, type FaultyDisk } from './faulty-disk.ts';
import { hostFaultNemesis } from './host-fault.ts';

export const diskDamage = hostFaultNemesis<object, FaultyDisk>({
  family: 'disk-damage',
  description:
    'flips a bit on the disks of nodes and restarts them on it; a node that refuses to start stays down until the bit is flipped back',
  needs: ['nodes.kill', 'disks.damage'],
  options: {},
  drawFaults: () => () => ({}),
  async install(cluster, node) {
    const damaged = await disksOf(cluster).damage(node);
    await cluster.nodes.restart(node);
    if (damaged === undefined) throw harnessError(`the disk of ${node} has nothing to damage`);
    return damaged;
  },
  heal: repairDisk,
  read: readFaultyDisk,
  // A reading cannot verify this fault: a node that truncates its log at the flipped bit leaves no
  // damage to read. The evidence is instead what `install` returned, which `struck` holds by node.
  isInstalled: () => true,
  isHealthy: isSound,
  effect: (cluster, { targets, struck: damaged = {} }) =>
    diskEffect(cluster, targets, {
      isMet: (_, node) => node in damaged,
      otherwise: 'no data had been synced long enough ago to be damaged',
    }),
});
