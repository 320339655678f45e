/** What scripts share when they crash, slow down or restart nodes. */
import type { NodeId } from '../../core/model/ids.ts';
import type { StepControls } from '../controls.ts';

/** Long enough for a crash between any two syncs, and well below common election timeouts. */
export const slowSyncMs = 150;
/** How long a `start` may wait for something, within the interpreter's limit. */
export const nemesisSecondsMax = 45;
/** A crash must follow its last writes closely, before a timer can flush them. */
const lastWrites = { count: 4, seconds: 1, pollMs: 2 };

/** Sends writes to fresh keys from now until the crash, and waits for the first to be accepted. */
export async function writeOnce(controls: StepControls, share: 'half' | 'all'): Promise<void> {
  const { crashWrites } = controls;
  const { count, seconds, pollMs } = lastWrites;
  if (crashWrites.beforeCrash(share))
    await controls.load.work(seconds, () => crashWrites.accepted >= count, pollMs);
}

/**
 * Holds the load until its writes have their responses. Under load the last record of a log is
 * often one that was never acknowledged, so a recovery that drops it would go unnoticed.
 */
export async function finishWrites(controls: StepControls): Promise<void> {
  await writeOnce(controls, 'all');
  await controls.load.hold();
}

export async function restartNodes(
  controls: StepControls,
  order: readonly NodeId[],
): Promise<void> {
  await controls.faults.start('restart', { order });
  await controls.faults.stop('restart');
}
