/**
 * A step gets more time while an earlier clock fault may delay timers. If it needed that time, the
 * system may be too slow without the clock too. So the step is repeated once the timers are due.
 */
import type { StepControls } from './controls.ts';
import type { StepRecovery } from './timings.ts';

/** Call it before an attempt, and its result after the recovery. */
export function watchLateAttempt(
  controls: StepControls,
): (recovery: StepRecovery | undefined) => Promise<void> {
  const { environment, timings, faults } = controls;
  const isLate = (): boolean => (environment.lateSeconds?.() ?? 0) > 0;
  const failovers = () => Object.values(timings.measured.roles).flatMap((role) => role.failovers);
  // A step that sets the clock back itself would be as late the next time.
  const wasLate = isLate() && !faults.declared.includes('clock');
  const earlier = new Set(failovers());
  return async (recovery) => {
    if (!wasLate || recovery === undefined) return;
    const { failover } = environment.promises;
    const promisedSeconds = typeof failover === 'object' ? failover.seconds : Infinity;
    const hasNeededMore =
      (environment.isBoundFixed && recovery.seconds > environment.recoveryBoundSeconds) ||
      failovers().some((each) => !earlier.has(each) && each.seconds > promisedSeconds);
    if (!hasNeededMore) return;
    controls.miss('it was slow while an earlier clock fault may have delayed timers');
    for (const family of faults.active) await faults.stop(family);
    await controls.lastUntil(() => !isLate() || controls.mustStop(), Infinity, 500);
  };
}
