/**
 * A client's retries: a request without a response is sent to the next node, until one responds.
 *
 * The outcome that the client may report depends on all attempts:
 *   attempt 1 reaches the leader, which appends the request and dies;
 *   attempt 2 reaches a node that has no leader and refuses: "this did not happen".
 * The refusal applies to attempt 2 only, and the request may still take effect. So a refusal ends
 * the request only if it is the first outcome. After an attempt without a response, only a
 * successful response does.
 */
import { isDefiniteError } from '../../src/core/model/error-registry.ts';
import type { ClientEnv } from './node-connection.ts';

export interface Retries {
  /** How many times a request is retried; 0 for never. */
  readonly countMax: number;
  /** How long an attempt waits for its response before the next one starts. */
  readonly afterMs: number;
  /** Connections to the other nodes, which are tried in turn. */
  readonly others: readonly ClientEnv[];
}

export const neverRetried: Retries = { countMax: 0, afterMs: 0, others: [] };

/** Makes one attempt, at another node or, with `undefined`, at the session's own. */
export type RetryAttempt<T> = (other: ClientEnv | undefined, signal: AbortSignal) => Promise<T>;

/** Resolves with the first response; rejects with a SessionError that holds for all attempts. */
export async function withRetries<T>(
  env: Pick<ClientEnv, 'after'>,
  { countMax, afterMs, others }: Retries,
  signal: AbortSignal,
  attempt: RetryAttempt<T>,
): Promise<T> {
  /** The nodes that are tried in turn. `undefined` stands for the session's own. */
  const nodes = [undefined, ...others];
  /** The error of the first attempt that may have taken effect. */
  let indefiniteError: unknown;
  for (let count = 0; ; count++) {
    const isLast = count >= countMax;
    // Each attempt but the last is aborted after `afterMs`.
    const slot = isLast ? undefined : timeSlot(env, afterMs);
    try {
      const attemptSignal = slot === undefined ? signal : AbortSignal.any([signal, slot.over]);
      return await attempt(nodes[count % nodes.length], attemptSignal);
    } catch (thrown) {
      // A definite error, such as a refusal, means that this attempt had no effect.
      if (!isDefiniteError(thrown)) indefiniteError ??= thrown;
      // Give up if the first attempt was refused, none is left, or the caller has aborted.
      if (indefiniteError === undefined || slot === undefined || signal.aborted)
        throw indefiniteError ?? thrown;
      // A refusal arrives immediately: the next node gets the request when the time of this attempt
      // is over.
      await slot.ended;
    } finally {
      slot?.cancel();
    }
  }
}

/** The time slot of one attempt. After `forMs`, `over` aborts and `ended` resolves. */
function timeSlot(env: Pick<ClientEnv, 'after'>, forMs: number) {
  const limit = new AbortController();
  const { promise: ended, resolve } = Promise.withResolvers<void>();
  const cancel = env.after(forMs, () => {
    limit.abort();
    resolve();
  });
  return { over: limit.signal, ended, cancel };
}

/** The other nodes in order, starting with the one after this. */
export function nodesAfter<Id extends string>(node: Id, all: readonly Id[]): Id[] {
  const index = all.indexOf(node);
  return [...all.slice(index + 1), ...all.slice(0, index)];
}
