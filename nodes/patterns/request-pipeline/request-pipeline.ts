/**
 * Request Pipeline: several requests are in flight on one connection, and each reply is matched to
 * its request by number.
 *
 * With one request at a time the connection is idle for a round trip after each. So the next ones
 * are sent before the first has its reply, up to a limit: a slow peer must not make the sender's
 * memory grow without bound. Sending and receiving are separate paths, and only the numbers connect
 * them. The order of arrival does not:
 *   1 and 2 are sent; the reply to 1 is lost with the connection;
 *   the first reply that arrives belongs to 2.
 * No number is reused, not even that of a cancelled request: its reply may still arrive, and would
 * be matched to another request.
 */
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { Env, MonotonicTimeMs } from '../../sdk/env.ts';

export interface RequestPipeline<Response> {
  /** Whether another request may be sent before a reply arrives. */
  hasRoom(): boolean;
  /** Sends a request by its number. False if there is no room, or if `transmit` cannot send it. */
  send(transmit: (number: number) => boolean, request: PipelinedRequest<Response>): boolean;
  /** Receives a reply. It is ignored if its request is no longer in flight. */
  receive(number: number, response: Response): void;
  /** Called when the reply is no longer needed. */
  cancel(number: number): void;
  /** Called when all replies in flight are lost, or no longer needed. */
  cancelAll(): void;
}

export interface PipelinedRequest<Response> {
  /** Called once, unless the request is cancelled. */
  readonly receive: (response: Response) => void;
  /**
   * Called each time the request has been in flight for another `replyMsMax`. It stays in flight
   * until it gets its reply or is cancelled.
   */
  readonly overdue: (number: number) => void;
}

export interface RequestPipelineOptions {
  readonly peer: NodeId;
  readonly inFlightMax: number;
  readonly replyMsMax: number;
}

export type MakeRequestPipeline = typeof requestPipeline;

interface InFlight<Response> {
  readonly request: PipelinedRequest<Response>;
  readonly dueAt: MonotonicTimeMs;
}

export function requestPipeline<Response>(
  env: Pick<Env, 'after' | 'monotonicNow'>,
  { inFlightMax, replyMsMax }: RequestPipelineOptions,
): RequestPipeline<Response> {
  /**
   * By number, in the order of `dueAt`: all have the same timeout, and a Map keeps insertion order.
   */
  const inFlight = new Map<number, InFlight<Response>>();
  let lastNumber = 0;
  /** Whether a timer is set for the request that is due first. */
  let hasTimer = false;

  /** Starts or restarts a request's timeout. Deleting it first moves it to the end of the map. */
  const add = (number: number, request: PipelinedRequest<Response>): void => {
    const dueAt = (env.monotonicNow() + replyMsMax) as MonotonicTimeMs;
    inFlight.delete(number);
    inFlight.set(number, { request, dueAt });
  };
  const reportOverdue = (): void => {
    hasTimer = false;
    const due = [...inFlight].filter(([, { dueAt }]) => dueAt <= env.monotonicNow());
    for (const [number, { request }] of due) {
      add(number, request);
      request.overdue(number);
    }
    setTimer();
  };
  const setTimer = (): void => {
    if (hasTimer) return;
    const [first] = inFlight.values();
    if (first === undefined) return;
    hasTimer = true;
    env.after(Math.max(1, first.dueAt - env.monotonicNow()), reportOverdue);
  };

  return {
    hasRoom: () => inFlight.size < inFlightMax,
    send(transmit, request) {
      if (inFlight.size >= inFlightMax || !transmit(lastNumber + 1)) return false;
      add(++lastNumber, request);
      setTimer();
      return true;
    },
    receive(number, response) {
      const sent = inFlight.get(number);
      inFlight.delete(number);
      sent?.request.receive(response);
    },
    cancel: (number) => void inFlight.delete(number),
    cancelAll: () => inFlight.clear(),
  };
}
