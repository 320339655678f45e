/** Repeats a situation whose outcome depends on chance, such as where a bit flips. */
import type { StepControls } from '../../controls.ts';

/** The cluster recovers between two rounds. If it does not, they end and the step reports it. */
export async function inRounds(
  controls: StepControls,
  roundsMax: number,
  play: (round: number) => Promise<void>,
): Promise<void> {
  const { environment, timings } = controls;
  const isOver = async (): Promise<boolean> => controls.mustStop() || environment.areSettled();
  for (let round = 0; ; round++) {
    await play(round);
    if (round + 1 >= roundsMax / timings.slowness) return;
    if (!(await controls.waitFor(isOver, timings.restartSecondsMax()))) return;
    if (controls.mustStop()) return;
    if (!(await controls.load.requireWrites(3))) return;
  }
}
