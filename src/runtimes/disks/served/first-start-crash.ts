/**
 * Crashes a node in its first start. The crash is part of the launch, so the rest of the cluster
 * starts as it always does: jobs, dependent roles and joining members only see a slow node.
 */
import { addAbortListener } from 'node:events';
import { present } from '../../../core/data/present.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import { emptied, type FirstStartCrash } from '../../../core/seams/first-start.ts';
import type { ClusterSpec } from '../../../core/seams/runtime.ts';
import { hostClock } from '../../../core/time.ts';
import { crashBytesMax, crashLineIn } from '../../crash-line.ts';
import { relaunching } from '../../dependent-node.ts';
import { outputSizes, outputsSince } from '../../error-line.ts';
import { nodeFolder } from '../../nodes.ts';
import type { Launch, RunningNode } from '../../running-node.ts';
import type { DiskProcess } from './disk-process.ts';

interface CrashedDisk extends Pick<DiskProcess, 'disk'> {
  readonly empty: () => Promise<unknown>;
  readonly reboot: () => void;
}

/** `signal` must abort at some time, because the node may never reach the point. */
export function withFirstStartCrash(
  launch: Launch,
  crash: FirstStartCrash & Pick<ClusterSpec, 'runFolder'>,
  { disk, empty, reboot }: CrashedDisk,
  signal: AbortSignal,
): Launch {
  const { point, state } = crash;
  // If the disk's process has failed, the launch reports that.
  const frozen = disk.freezeAt(point).catch(() => false);
  return async (node) => {
    const first = await launch(node);
    if (node !== crash.node) return first;
    const stopped = Promise.withResolvers<false>();
    using _listener = addAbortListener(signal, () => stopped.resolve(false));
    // A member that exits because it cannot join yet may reach the point in its next launch.
    if (!(await Promise.race([frozen, first.ended.then(() => false), stopped.promise])))
      return first;
    await first.kill();
    const wanted = state === emptied ? allKept : state;
    const loss = await disk.crashFirstStart(point, wanted);
    if (state === emptied) await empty();
    // Only a power loss can lose a change, while a kill leaves the machine running.
    if (wanted !== allKept) reboot();
    crash.onCrash(loss.state ?? wanted, loss);
    const { isContainer, startPeriodMs } = first;
    const next = await keepLaunching(launch, crash, nodeFolder(crash.runFolder, node));
    return Object.assign(next, present({ isContainer, startPeriodMs }));
  };
}

/** A server may clean up and exit, and rely on its service manager to start it again. */
function keepLaunching(
  launch: Launch,
  crash: FirstStartCrash,
  folder: string,
): Promise<RunningNode> {
  let before = outputSizes(folder);
  const onExit = (_failed: RunningNode, how: string): void => {
    crash.onExit(how, crashLineIn(outputsSince(folder, before, crashBytesMax), how));
    before = outputSizes(folder);
  };
  const launchAgain = (): Promise<RunningNode> => launch(crash.node);
  return relaunching(launchAgain, () => true, hostClock, { onExit });
}
