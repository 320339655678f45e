/** Runs the `setUp` of a new cluster's system, if it has one. */
import { environmentError, rootCauseOf } from '../../core/errors.ts';
import type { Cluster, ClusterSpec } from '../../core/seams/runtime.ts';
import { nsPerMs } from '../../core/time.ts';

/**
 * Resolves when the system is set up. Throws an environment error if `setUp` fails or exceeds the
 * ready timeout.
 */
export async function setUpSystem(
  { clientAddresses, clock }: Pick<Cluster, 'clientAddresses' | 'clock'>,
  { system, options, readyTimeoutMs }: Pick<ClusterSpec, 'system' | 'options' | 'readyTimeoutMs'>,
  interrupted: AbortSignal,
): Promise<void> {
  if (system.setUp === undefined || clientAddresses === undefined) return;
  const timeout = new AbortController();
  const cancel = clock.after(readyTimeoutMs * nsPerMs, () => timeout.abort(new Error('timeout')));
  const signal = AbortSignal.any([interrupted, timeout.signal]);
  try {
    await Promise.race([system.setUp(clientAddresses, { options, signal }), aborted(signal)]);
  } catch (thrown) {
    interrupted.throwIfAborted();
    const timedOut = thrown === timeout.signal.reason;
    throw environmentError(
      timedOut
        ? `setUp of ${system.name} did not end within ${readyTimeoutMs} ms`
        : `"${rootCauseOf(thrown)}" was thrown by setUp of ${system.name}`,
      timedOut ? '--ready-timeout-ms gives it more time' : 'see docs/guides/readiness.md',
      thrown,
    );
  } finally {
    cancel();
  }
}

/**
 * Rejects when the signal aborts, so that a `setUp` that ignores its signal cannot delay the run.
 */
const aborted = (signal: AbortSignal): Promise<never> =>
  new Promise((_, reject) => {
    signal.addEventListener('abort', () => reject(signal.reason as Error), { once: true });
    if (signal.aborted) reject(signal.reason as Error);
  });
