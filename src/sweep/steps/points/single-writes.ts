/** Leads to a point with one write at a time, so that the write which meets it is the last one. */
import { isRead, operationKindOf } from '../../../../checkers/availability/kinds.ts';
import { type Entry, isClient } from '../../../core/history/entry.ts';
import type { StepControls } from '../../controls.ts';
import { firingInBackground, type Trigger } from '../triggers.ts';

const writesMax = 4;
const waitSecondsMax = 1;
const pollMs = 5;

/** The load stays held if one of these writes reaches the point. Otherwise `load` takes over. */
export async function singleWrites(
  controls: StepControls,
  load: Trigger,
  pauseSeconds: number,
): Promise<Trigger> {
  const { driver, environment, traffic } = controls;
  await controls.load.hold();
  const spentMs = writesMax * pauseSeconds * 1000;
  return firingInBackground(controls, {
    ...load,
    approach: { ...load.approach, actionMs: (load.approach?.actionMs ?? 0) + spentMs },
    async fire(mayFail, hasEnded = () => false) {
      const holdAtWrite = (entry: Entry): void => {
        if (entry.type !== 'invoke' || !isClient(entry.process) || hasEnded()) return;
        if (!isRead(operationKindOf(entry))) driver.isHeld = true;
      };
      const isWritten = (): boolean => hasEnded() || (driver.isHeld && !traffic.hasOpenWrites);
      environment.listeners.add(holdAtWrite);
      for (let write = 0; write < writesMax && !hasEnded(); write++) {
        driver.isHeld = false;
        await controls.lastUntil(isWritten, waitSecondsMax, pollMs);
        await controls.lastUntil(hasEnded, pauseSeconds, pollMs);
      }
      environment.listeners.delete(holdAtWrite);
      if (hasEnded()) return;
      driver.isHeld = false;
      await load.fire(mayFail, hasEnded);
    },
  });
}
