/** Finds the point at which a crash meets the clients' latest writes while they are unsynced. */
import type { CrashPoint } from '../../../core/faults/crash-point.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepEnvironment } from '../../environment.ts';

/** The moment before the nodes' most frequent sync; undefined if they make none. */
export async function beforeMainSync(
  environment: StepEnvironment,
  nodes: readonly NodeId[],
): Promise<CrashPoint | undefined> {
  const calls = environment.canInject('crash-point') ? await environment.diskCalls(nodes) : [];
  const [sync] = calls
    .filter(({ call, count }) => call === 'sync' && count > 0)
    .toSorted((a, b) => b.count - a.count);
  return sync && { moment: 'before', call: sync.call, files: sync.files };
}
