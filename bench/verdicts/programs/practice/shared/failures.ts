// The two ways in which the services tolerate a failure: ignoring it and retrying.

import { setTimeout as sleep } from 'node:timers/promises';

const ATTEMPTS_MAX = 3;
const BACKOFF_MS = 50;

/** Logs a failure and returns undefined instead of throwing. */
export async function bestEffort<T>(name: string, work: () => Promise<T>): Promise<T | undefined> {
  try {
    return await work();
  } catch (error) {
    console.warn(`${name} failed: ${String(error)}`);
    return undefined;
  }
}

/** Also retries when the outcome is unknown, so `work` must be idempotent. */
export async function withRetries<T>(work: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await work();
    } catch (error) {
      if (attempt === ATTEMPTS_MAX) throw error;
      await sleep(BACKOFF_MS * attempt);
    }
  }
}
