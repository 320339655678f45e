/**
 * Chooses the number of clients, the rate and the timeout of a sweep, which is a run that tries one
 * fault at a time on a service. They follow from the latency that a single client has measured, so
 * that neither a slow nor a fast service needs flags.
 */

export interface LoadSettings {
  readonly clients: number;
  /** 0 means unlimited. */
  readonly rateOpsPerSec: number;
  /** The timeout without a fault. A step adds the length of its fault. */
  readonly timeoutMs: number;
  /** The mean latency of an action with a single client. */
  readonly latencyMs: number;
}

/** The settings that the user has set, which take precedence. */
export interface FixedSettings {
  readonly concurrency?: number | undefined;
  readonly rateOpsPerSec?: number | undefined;
  readonly operationTimeoutMs?: number | undefined;
}

/** The timeout of an action until the latency is known. */
export const firstTimeoutMs = 30_000;
/**
 * Client threads for each instance of the service. A burst, in which all send an action at once,
 * must exceed the common pool size of 10 connections.
 */
const threadsPerInstance = 16;
const timeoutMsMin = 3000;
/** The timeout is this many times the slowest measured latency, and at least `timeoutMsMin`. */
const timeoutFactor = 10;
/** The rate is chosen so that this many requests are in flight on average. */
const requestsInFlight = 1.5;
/**
 * The highest rate, in actions per second. It is lower in a simulation, where requests cost CPU
 * time while seconds are free.
 */
const rateMax = { real: 100, virtual: 40 };

/** The number of client threads of the run. The steady load may use fewer. */
export const threadCount = ({ concurrency }: FixedSettings, instances: number): number =>
  concurrency ?? threadsPerInstance * instances;

/** Derives the settings of the load from the measured latencies. */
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
  // Limit the clients so that even a service that handles one request at a time serves them all
  // within half of the timeout.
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
 * The rate that must be served again after a fault: the user's, or half of what a single client
 * gets. Even a service that handles one request at a time then has room to drain a backlog.
 */
export const steadyRateOf = ({ latencyMs }: LoadSettings, fixed: FixedSettings): number =>
  fixed.rateOpsPerSec || Math.min(rateMax.real, Number((1000 / latencyMs / 2).toPrecision(2)));

/**
 * A lighter load, with an eighth of the clients and twice the timeout. It is for a service that is
 * fast for one client but collapses under many, as with deadlocks.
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
