/**
 * Injects clock and disk faults into dsp's own demo nodes in containers, by forwarding each call to
 * the agent, a helper container (`agent.ts`).
 *
 * A demo node reaches its clock and files through dsp's `Env` interface, which reads the active
 * faults from the node's disk. The agent writes them there, because it has the same view as the
 * nodes: the same kernel clock, and the same files, whichever user owns them. None of that is
 * certain on this host: Docker may run in a virtual machine, or map users.
 */
import { causesOfDisk, type ExcusingCause } from '../../core/faults/excuses.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { HostFaultInjector } from '../host-faults.ts';
import type { Agent } from './agent.ts';

export interface ContainerFaults extends HostFaultInjector {
  /**
   * Checks whether the node, which has just ended, may have done so because of its disk, and stores
   * the result for `diskCauses`.
   */
  examine(node: NodeId): Promise<void>;
}

export function containerFaults({ clocks, disks }: Agent): ContainerFaults {
  const causes = new Map<NodeId, readonly ExcusingCause[]>();
  return {
    // Listed one by one, because an RPC proxy appears to have every member, including the optional
    // `lost` and `check` of a backend's clocks.
    clocks: {
      offset: (node, offsetMs) => clocks.offset(node, offsetMs),
      drift: (node, rate) => clocks.drift(node, rate),
      strobe: (node, offsetMs, periodMs) => clocks.strobe(node, offsetMs, periodMs),
      heal: (node) => clocks.heal(node),
      read: (node) => clocks.read(node),
    },
    // `whileDead` runs an action while the node is down.
    disks: ({ whileDead, onDiskFreed }) => ({
      fail: (node, errors) => disks.fail(node, errors),
      fill: (node) => disks.fill(node),
      slow: (node, syncMs) => disks.slow(node, syncMs),
      heal: (node) => disks.heal(node),
      read: (node) => disks.read(node),
      activity: (node) => disks.activity(node),
      free(node) {
        onDiskFreed(node);
        return disks.free(node);
      },
      losePower: (node, state) => whileDead(node, () => disks.losePower(node, state)),
      damage: (node) => whileDead(node, () => disks.damage(node)),
      repair: (node) => whileDead(node, () => disks.repair(node)),
    }),
    diskCauses: (node) => causes.get(node) ?? [],
    emptyDisk: (node) => disks.empty(node),
    async examine(node) {
      causes.set(node, causesOfDisk(await disks.read(node)));
    },
  };
}
