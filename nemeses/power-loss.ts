/**
 * power-loss: nodes end as in a power failure, with unsynced data lost or torn; healing restarts
 * them on what is left. Their durable state survives, so a majority and even all nodes may be
 * affected. Together with `kill`, the first of the two to heal restarts all dead nodes: a dead node
 * does not show which fault ended it.
 */
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { nodeFaultNemesis } from './node-fault.ts';

export const powerLoss = nodeFaultNemesis({
  family: 'power-loss',
  description:
    'stops nodes as a power failure does, losing what they had not synced, and later restarts them on what is left',
  needs: ['nodes.kill', 'disks.lose-power'],
  stateAfter: 'dead',
  apply: (cluster, node) => disksOf(cluster).losePower(node),
  // The fault is a hit if the disk was in use, even if no bytes were lost: a server that syncs
  // every write loses nothing, and has passed the test.
  effect: (cluster, targets) => diskEffect(cluster, targets),
  undo: (nodes, node) => nodes.restart(node),
});
