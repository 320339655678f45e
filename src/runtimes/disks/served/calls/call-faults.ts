/** The controller's side of failed and held calls. It knows which nodes may exit for one. */
import type { NodeId } from '../../../../core/model/ids.ts';
import type { CallFaults, CallFaultWay } from '../../../../core/seams/host-faults.ts';
import type { DiskProcess } from '../disk-process.ts';

export function trackedCallFaults(diskOf: (node: NodeId) => DiskProcess['disk']): CallFaults {
  const affected = { fail: new Set<NodeId>(), hold: new Set<NodeId>() };
  // A node counts from the start, because its exit may be noticed before its disk has replied.
  const track = async <Result>(
    way: CallFaultWay,
    node: NodeId,
    reaching: Promise<Result>,
  ): Promise<Result> => {
    const wasAffected = affected[way].has(node);
    affected[way].add(node);
    const result = await reaching;
    if (!result && !wasAffected) affected[way].delete(node);
    return result;
  };
  return {
    failAt: async (node, call, dropsWrites) =>
      (await track('fail', node, diskOf(node).failAt(call, dropsWrites))) ?? undefined,
    holdAt: (node, call) => track('hold', node, diskOf(node).holdAt(call)),
    release: (node) => diskOf(node).releaseCalls(),
    affected: (way) => [...affected[way]],
    forget: (way, node) => void affected[way].delete(node),
  };
}
