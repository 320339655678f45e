/** Implements disk faults (the runtime's `Disks` interface) for simulated hosts. */
import { seededRandom } from '../../core/random.ts';
import { rulesOf } from '../../core/model/rules.ts';
import type { Disks } from '../../core/seams/host-faults.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { LaunchedNodes } from '../../runtimes/nodes.ts';
import type { Simulation } from '../simulation.ts';

export function simulatedDisks(
  simulation: Simulation,
  spec: Pick<ClusterSpec, 'seed' | 'rules'>,
  { whileDead, mayExit }: Pick<LaunchedNodes, 'whileDead' | 'mayExit'>,
): Disks {
  const random = seededRandom(spec.seed).fork('disk-damage');
  const errorsRandom = seededRandom(spec.seed).fork('disk-errors');
  return {
    losePower: (node) =>
      whileDead(node, async () => {
        const { loss, bytesShrunk } = simulation.losePower(node);
        return rulesOf(spec).detailedPowerLoss ? loss : { bytesLost: bytesShrunk };
      }),
    damage: (node) => whileDead(node, async () => simulation.disk(node).flipAnyBit(random)),
    async fail(node, errors) {
      simulation.disk(node).fail(errors, errorsRandom);
    },
    repair: (node) => whileDead(node, async () => simulation.disk(node).repair()),
    async fill(node) {
      simulation.disk(node).fill();
    },
    async free(node) {
      mayExit(node);
      simulation.disk(node).isFull = false;
    },
    async slow(node, syncMs) {
      simulation.disk(node).slow(syncMs);
    },
    async heal(node) {
      const disk = simulation.disk(node);
      disk.syncMs = disk.usualSyncMs;
    },
    async read(node) {
      const { syncMs, usualSyncMs, errors, isFull, damage } = simulation.disk(node);
      return { syncMs, usualSyncMs, errors, isFull, damage };
    },
    async activity(node) {
      const { writes, hits } = simulation.disk(node);
      return { isUsed: writes > 0, hits };
    },
  };
}
