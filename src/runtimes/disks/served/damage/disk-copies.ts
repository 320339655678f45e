/** Connects the controller to the copies that served disks keep while a file is damaged. */
import type { NodeId } from '../../../../core/model/ids.ts';
import type { FileKinds } from '../../../../core/seams/host-faults.ts';
import type { LaunchedNodes } from '../../../nodes.ts';
import type { DiskProcess } from '../disk-process.ts';

/** `damaged` has the nodes that may exit because of their files. */
export const fileKindsOf = (
  of: (node: NodeId) => DiskProcess,
  whileDead: LaunchedNodes['whileDead'],
  damaged: Set<NodeId>,
): FileKinds => ({
  list: (node) => of(node).disk.fileKinds(),
  hasCopy: (node) => of(node).disk.hasCopy(),
  flipBack: (node) => whileDead(node, () => of(node).disk.repair()),
  restoreCopy: (node) => whileDead(node, () => of(node).disk.restoreCopy()),
  async dropCopy(node) {
    await of(node).disk.dropCopy();
    damaged.delete(node);
  },
});
