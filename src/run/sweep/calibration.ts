/**
 * Chooses the number of clients, the rate and the timeout of a sweep. They follow from the latency
 * that a single client has measured, so that neither a slow nor a fast service needs flags.
 */

export interface LoadSettings {
  readonly clients: number;
  /** 0 means unlimited. */
  readonly rateOpsPerSec: number;
  /** The timeout without a fault. A step adds the length of its fault. */
  readonly timeoutMs: number;
  readonly latencyMs: number;
}

/** The settings that the user has set, which take precedence. */
export interface FixedSettings {
  readonly concurrency?: number | undefined;
  readonly rateOpsPerSec?: number | undefined;
  readonly operationTimeoutMs?: number | undefined;
}

/** Applies until the latency is known. */
export const firstTimeoutMs = 30_000;
/** A burst of requests must exceed the common pool size of 10 connections. */
const threadsPerInstance = 16;
const timeoutMsMin = 3000;
const timeoutFactor = 10;
/** The rate is chosen so that this many requests are in flight on average. */
const requestsInFlight = 1.5;
/** Simulated requests cost CPU time, while simulated seconds are free. */
const rateMax = { real: 100, virtual: 40 };

export const threadCount = ({ concurrency }: FixedSettings, instances: number): number =>
  concurrency ?? threadsPerInstance * instances;

export function calibrate(
  latenciesMs: readonly number[],
  fixed: FixedSettings,
  { instances, isVirtual }: { readonly instances: number; readonly isVirtual: boolean },
): LoadSettings {
  const totalMs = latenciesMs.reduce((sum, each) => sum + each, 0);
  const latencyMs = Math.ceil(totalMs / latenciesMs.length) || 1;
  const timeoutMs =
    fixed.operationTimeoutMs ??
    Math.ceil(Math.max(timeoutMsMin, timeoutFactor * Math.max(...latenciesMs)));
  // Even a service that handles one request at a time then needs only half of the timeout.
  const clientsMax = Math.max(2, instances, Math.floor(timeoutMs / 2 / latencyMs));
  const rate = Math.min(
    rateMax[isVirtual ? 'virtual' : 'real'],
    (requestsInFlight * 1000) / latencyMs,
  );
  return {
    clients: fixed.concurrency ?? Math.min(clientsMax, threadCount(fixed, instances)),
    rateOpsPerSec: fixed.rateOpsPerSec ?? Number(rate.toPrecision(2)),
    timeoutMs,
    latencyMs,
  };
}

/**
 * A lighter load, for a service that is fast for one client but collapses under many, as with
 * deadlocks.
 */
export const eased = (
  { clients, timeoutMs, ...rest }: LoadSettings,
  fixed: FixedSettings,
  instances: number,
): LoadSettings => ({
  ...rest,
  clients: fixed.concurrency ?? Math.max(2, instances, Math.floor(clients / 8)),
  timeoutMs: fixed.operationTimeoutMs ?? 2 * timeoutMs,
});
