/**
 * Maps verdicts to exit statuses, and finds the worst of several. An invalid run always takes
 * precedence.
 */
import { exitStatus } from '../core/errors.ts';
import type { VerdictFile } from '../store/verdict-file.ts';

/** The exit status for the verdict of a run or of a campaign. */
export function exitStatusOfVerdict({
  verdict,
  errorCode,
}: Pick<VerdictFile, 'verdict' | 'errorCode'>): number {
  if (verdict !== 'error') return exitStatus[verdict];
  return exitStatus[errorCode ?? 'harness'];
}

/** From the best to the worst. */
const order: readonly number[] = [
  exitStatus.valid,
  exitStatus.unknown,
  exitStatus.usage,
  exitStatus.data,
  exitStatus.environment,
  exitStatus.harness,
  exitStatus.invalid,
];

/** `valid` for an empty list. */
export const worstStatus = (statuses: readonly number[]): number =>
  statuses.reduce(
    (worst, each) => (order.indexOf(each) > order.indexOf(worst) ? each : worst),
    exitStatus.valid as number,
  );
