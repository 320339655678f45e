/** Puts a timeout on the wait for the user's code, which may ignore its abort signal. */
import type { WorkloadRunContext } from '../../../core/seams/workload.ts';
import { nsPerMs } from '../../../core/time.ts';

/** Resolves to undefined after the timeout. Rejects when the run is interrupted. */
export async function withTimeout<T>(
  { clock, signal }: WorkloadRunContext,
  timeoutMs: number,
  work: Promise<T>,
): Promise<T | undefined> {
  const { promise, resolve, reject } = Promise.withResolvers<undefined>();
  const cancel = clock.after(timeoutMs * nsPerMs, () => resolve(undefined));
  const interrupt = (): void => reject(signal.reason);
  if (signal.aborted) interrupt();
  signal.addEventListener('abort', interrupt);
  try {
    return await Promise.race([work, promise]);
  } finally {
    cancel();
    signal.removeEventListener('abort', interrupt);
  }
}

/** How long the user's code may sleep, compute or query. */
export const userCodeMsMax = ({ plan }: WorkloadRunContext): number =>
  Math.max(10_000, plan.operationTimeoutMs);
