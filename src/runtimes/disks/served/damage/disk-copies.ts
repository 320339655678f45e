/** Connects the controller to the copies that served disks keep while a file is damaged. */
import type { NodeId } from '../../../../core/model/ids.ts';
import type { FileKinds } from '../../../../core/seams/host-faults.ts';
import type { LaunchedNodes } from '../../../nodes.ts';
import type { DiskProcess } from '../disk-process.ts';

/** `faulty` has the nodes that may exit because of their disk. */
export const fileKindsOf = (
  of: (node: NodeId) => DiskProcess,
  whileDead: LaunchedNodes['whileDead'],
  faulty: Set<NodeId>,
): FileKinds => ({
  list: (node) => of(node).disk.fileKinds(),
  hasCopy: (node) => of(node).disk.hasCopy(),
  flipBack: (node) => whileDead(node, () => of(node).disk.repair()),
  restoreCopy: (node) => whileDead(node, () => of(node).disk.restoreCopy()),
  async dropCopy(node) {
    await of(node).disk.dropCopy();
    faulty.delete(node);
  },
});
