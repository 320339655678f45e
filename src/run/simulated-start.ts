/**
 * Adds advice to the error of a system that does not start in the simulator. The simulator itself
 * may be the cause, so the user should try real processes.
 */
import { DspError, firstFailure } from '../core/errors.ts';
import { SetUpTimeout, StartError } from '../core/host/start-error.ts';
import type { Plan } from '../core/model/plan.ts';
import { conditionsOf } from '../simulator/options.ts';
import { SimulatorRefusal } from '../simulator/simulator-refusal.ts';

const advice = 'try --runtime process, to see whether only the simulator fails';

/**
 * Adds the advice to the error's hint, unless it is there already. The error is mutated, because
 * callers compare errors and test their classes.
 */
export function suggestProcesses(thrown: unknown, plan?: Plan): void {
  const error = firstFailure(thrown);
  if (!(error instanceof DspError)) return;
  if (`${error.message} ${error.hint}`.includes('--runtime process')) return;
  const hints = [error.hint, plan && isTimeout(error) && slowNetworkHint(plan), advice];
  Object.assign(error, { hint: hints.filter(Boolean).join('; ') });
}

const isTimeout = (error: DspError): boolean =>
  error instanceof SetUpTimeout || (error instanceof StartError && error.failure.kind !== 'exited');

/** At this latency, the hundreds of statements of a migration or an ORM take seconds. */
const slowMs = 5;

function slowNetworkHint({ options, seed }: Plan): string | undefined {
  const { latencyMsMax } = conditionsOf(options, seed);
  if (latencyMsMax < slowMs) return undefined;
  return `messages take up to ${Math.round(latencyMsMax)} ms in this run, which --option sim.latency-ms=0.1-1 shortens`;
}

/**
 * Whether the error means that the system did not start, so that the advice may help. Most usage
 * errors, such as an invalid init file, do not count, because they are the same in every runtime.
 */
export function isFailedStart(thrown: unknown, areNodesReady: boolean): boolean {
  const error = firstFailure(thrown);
  if (error instanceof StartError) return true;
  if (areNodesReady || !(error instanceof DspError)) return false;
  return error.code === 'environment' || error instanceof SimulatorRefusal;
}
