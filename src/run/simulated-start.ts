/** Advice for a system that does not start in the simulator, which may itself be the cause. */
import { DspError, firstFailure } from '../core/errors.ts';
import { StartError } from '../core/host/start-error.ts';

const advice = 'try --runtime process, to see whether only the simulator fails';

/** Extends the hint in place, because callers compare errors and test their classes. */
export function suggestProcesses(thrown: unknown): void {
  const error = firstFailure(thrown);
  if (!(error instanceof DspError)) return;
  if (`${error.message} ${error.hint}`.includes('--runtime process')) return;
  Object.assign(error, { hint: error.hint === undefined ? advice : `${error.hint}; ${advice}` });
}

/** Other usage errors, such as an invalid init file, are the same in every runtime. */
export function isFailedStart(thrown: unknown, areNodesReady: boolean): boolean {
  const error = firstFailure(thrown);
  if (error instanceof StartError) return true;
  if (areNodesReady || !(error instanceof DspError)) return false;
  return error.code === 'environment' || error.message.startsWith('--runtime sim');
}
