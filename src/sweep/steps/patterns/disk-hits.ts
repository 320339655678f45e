/** Reads back whether a node has run into the fault of its disk. */
import type { NodeId } from '../../../core/model/ids.ts';
import type { StepControls } from '../../controls.ts';

/** Longer than the common interval of a server that syncs on a timer. */
const syncSecondsMax = 1.5;

/** Resolves with whether the active fault of this kind has hit a sync, or does so soon. */
export function awaitDiskHit(
  controls: StepControls,
  node: NodeId,
  kind: 'error' | 'slow',
  secondsMax = syncSecondsMax,
): Promise<boolean> {
  const isHit = async (): Promise<boolean> =>
    (await controls.environment.diskHitsOf(node))[kind] > 0;
  return controls.waitFor(isHit, secondsMax);
}
