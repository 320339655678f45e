/**
 * disk-full: writes to nodes' disks fail for lack of space, until there is space again.
 *
 * A node may reject writes meanwhile, or exit. It must not acknowledge what it could not write, and
 * must take writes again afterwards, without a restart unless it has exited.
 */
import type { DiskReading } from '../src/core/seams/host-faults.ts';
import type { NodeState } from '../src/core/seams/runtime.ts';
import { disksOf } from './clocks-and-disks.ts';
import { diskEffect } from './disk-effect.ts';
import { hostFaultNemesis } from './host-fault.ts';

interface Space extends Pick<DiskReading, 'isFull'> {
  readonly state: NodeState;
}

export const diskFull = hostFaultNemesis<object, Space>({
  family: 'disk-full',
  description:
    "leaves no free space on nodes' disks until healed, and then restarts the nodes that have exited",
  needs: ['nodes.kill', 'disks.fill'],
  install: (cluster, node) => disksOf(cluster).fill(node),
  async heal(cluster, node) {
    if (!(await disksOf(cluster).read(node)).isFull) return;
    await disksOf(cluster).free(node);
    if ((await cluster.nodes.state(node)) === 'dead') await cluster.nodes.restart(node);
  },
  read: async (cluster, node) => ({
    state: await cluster.nodes.state(node),
    isFull: (await disksOf(cluster).read(node)).isFull,
  }),
  isInstalled: ({ isFull }) => isFull,
  isHealthy: ({ isFull }) => !isFull,
  effect: (cluster, { targets }) =>
    diskEffect(cluster, targets, {
      isMet: ({ hits }) => hits.full > 0,
      otherwise: 'no file had to grow during the fault; the server may preallocate its files',
    }),
  drawFaults: () => () => ({}),
});
