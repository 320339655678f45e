/** Repeats a stock client's set-up while the cluster forms. */
import { setTimeout as sleep } from 'node:timers/promises';
import { DspError, environmentError, messageOf } from '../core/errors.ts';
import { withLifetime } from './lifetime.ts';

const retryMs = 500;
/** Members join one after another, and each may copy the data of the first. */
const readyTimeoutsMax = 3;

/** Throws an environment error with the last problem. The earlier ones have resolved themselves. */
export async function awaitSetUp(
  setUp: (lifetime: AbortSignal) => Promise<void>,
  readyTimeoutMs: number,
  interrupted: AbortSignal,
): Promise<void> {
  const limitMs = readyTimeoutsMax * readyTimeoutMs;
  const deadline = AbortSignal.timeout(limitMs);
  let problem = 'its first requests got no response';
  while (!deadline.aborted) {
    try {
      return await withLifetime(AbortSignal.any([interrupted, deadline]), setUp);
    } catch (error) {
      interrupted.throwIfAborted();
      if (error instanceof DspError) throw error;
      if (!deadline.aborted) problem = messageOf(error);
    }
    await sleep(retryMs);
  }
  throw environmentError(
    `the stock client cannot use the cluster: ${problem}`,
    `it tried for ${limitMs / 1000} s, which --ready-timeout-ms extends; see docs/guides/drivers.md`,
  );
}
