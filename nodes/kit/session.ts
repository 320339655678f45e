/**
 * A client's session with one node: each call is one request with one reply.
 *
 * Requests are identified by the client, its connection and a number, so no two sessions share an
 * id. A session may retry a request that got no reply under the same number; see `retries.ts`.
 */
import {
  isSessionErrorCode,
  SessionError,
  type SessionErrorCode,
} from '../../src/core/model/error-registry.ts';
import { NodeConnection, type ResponseFrame, type ClientEnv } from './node-connection.ts';
import type { ClientCall, RequestFrame } from './requests.ts';
import { neverRetried, withRetries, type Retries } from './retries.ts';

/** How long to wait for the node's welcome. */
const welcomeMsMax = 2000;

export interface RequestSession<C extends ClientCall> {
  /** Resolves with the value of the reply; rejects with a SessionError. */
  readonly request: (call: C, signal: AbortSignal) => Promise<unknown>;
  /** The newest log index in any reply; 0 if none had one. */
  readonly seen: () => number;
  /** The node that replied last. After a retry it may differ from the session's node. */
  readonly answeredBy: () => string | undefined;
  readonly isOpen: () => boolean;
  readonly close: () => Promise<void>;
}

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openRequestSession<C extends ClientCall>(
  env: ClientEnv,
  client: string,
  retries: Retries = neverRetried,
): Promise<RequestSession<C>> {
  /** The connection to the session's own node. A retry opens a temporary one to another node. */
  const home = await NodeConnection.open(env, welcomeMsMax);
  const { node, incarnation, connection } = home.welcome;
  // Unique, because a node numbers its starts (incarnations) and the connections of each start.
  const clientName = `${client}@${node}.${incarnation}.${connection}`;
  let lastRequestNumber = 0;
  let seen = 0;
  let answeredBy: string = node;

  const askAt = async (target: NodeConnection, frame: RequestFrame, signal: AbortSignal) => {
    answeredBy = target.welcome.node;
    const response = await target.request(frame.id, frame, signal);
    const value = valueOf(response);
    // `at` is the log index of the state that the reply was read from.
    seen = Math.max(seen, (response as Partial<{ at: number }>).at ?? 0);
    return value;
  };
  const askOther = async (other: ClientEnv, frame: RequestFrame, signal: AbortSignal) => {
    const opened = await NodeConnection.open(other, retries.afterMs);
    try {
      return await askAt(opened, frame, signal);
    } finally {
      opened.close();
    }
  };
  return {
    request(call, signal) {
      const frame: RequestFrame = {
        kind: 'request',
        id: ++lastRequestNumber,
        client: clientName,
        ...call,
      };
      if (retries.countMax === 0) return askAt(home, frame, signal);
      return withRetries(env, retries, signal, (other, attempt) =>
        other === undefined ? askAt(home, frame, attempt) : askOther(other, frame, attempt),
      );
    },
    seen: () => seen,
    answeredBy: () => answeredBy,
    isOpen: () => home.isOpen,
    close() {
      home.close();
      return Promise.resolve();
    },
  };
}

/** The value of a successful response. Throws a `SessionError` for any other. */
function valueOf(response: ResponseFrame): unknown {
  const { ok, value, code } = response as unknown as Readonly<Record<string, unknown>>;
  if (ok === true) return value;
  if (isSessionErrorCode(code)) throw refusal(code);
  throw new SessionError('bad-answer', `unexpected response: ${JSON.stringify(response)}`);
}

/** The errors are cached, because a cluster without a leader refuses thousands of requests. */
const refusals = new Map<SessionErrorCode, SessionError>();

function refusal(code: SessionErrorCode): SessionError {
  if (!refusals.has(code)) refusals.set(code, new SessionError(code));
  return refusals.get(code)!;
}
