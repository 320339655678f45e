/** Builds a key-value session from the user's requests, whatever protocol carries them. */
import type { RegisterCalls } from '../../../workloads/register-calls.ts';
import { messageOf } from '../../core/errors.ts';
import { isDefiniteError, SessionError } from '../../core/model/error-registry.ts';
import { clientBug } from '../../core/seams/client-bug.ts';
import { withRealSockets } from '../../core/seams/real-sockets.ts';
import type { Address } from '../../core/seams/system.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { ReadBack } from './read-back.ts';
import {
  acceptedBody,
  MissingKey,
  type StoreReply,
  type ReplyPatterns,
  type KeyValueCall,
} from './replies.ts';
import { decodeValue, encodeValue } from './stored-value.ts';

/** The requests of a key-value store. Values are strings that need no escaping. */
export interface StoreCalls<Send> extends ReplyPatterns {
  put(send: Send, key: string, value: string): Promise<unknown>;
  /** Resolves to the stored value; to null, undefined or an empty string if there is none. */
  get(send: Send, key: string): Promise<unknown>;
  /** Resolves to whether it wrote. `from` is null for a key that must not exist. */
  compareAndSet?(send: Send, key: string, from: string | null, to: string): Promise<boolean>;
}

export type KeyValueSession = RegisterCalls & { close(): void };

/** One session's connection. It sends each request once. */
export interface StoreTransport<Request extends unknown[]> {
  send(signal: AbortSignal, ...request: Request): Promise<StoreReply>;
  close(): void;
}

type Sender<Request extends unknown[]> = (...request: Request) => Promise<unknown>;

export function storeConnector<Request extends unknown[]>(
  calls: StoreCalls<Sender<Request>>,
  open: (address: Address) => StoreTransport<Request> | Promise<StoreTransport<Request>>,
): (address: Address) => Promise<KeyValueSession> {
  for (const name of ['put', 'get'] as const)
    if (typeof calls[name] !== 'function') throw clientBug(`the client has no function ${name}`);
  const readBack = new ReadBack();
  return withRealSockets(async (address: Address) =>
    sessionOver(await open(address), calls, readBack),
  );
}

function sessionOver<Request extends unknown[]>(
  transport: StoreTransport<Request>,
  calls: StoreCalls<Sender<Request>>,
  readBack: ReadBack,
): KeyValueSession {
  let lastReply = '';

  async function perform<Result>(
    call: KeyValueCall,
    signal: AbortSignal,
    requests: (send: Sender<Request>) => Promise<Result>,
  ): Promise<Result> {
    let hasCompleted = false;
    let unrefusedRequests = 0;
    const result = await requests(async (...request) => {
      unrefusedRequests += 1;
      try {
        const reply = await transport.send(signal, ...request);
        hasCompleted = true;
        lastReply = reply.text;
        return acceptedBody(reply, call, calls);
      } catch (thrown) {
        if (call === 'get' || !isDefiniteError(thrown)) throw thrown;
        unrefusedRequests -= 1;
        // Another request of this call may have written.
        throw unrefusedRequests > 0
          ? new SessionError('leader-changed', messageOf(thrown))
          : thrown;
      }
    });
    if (hasCompleted) return result;
    throw clientBug(
      `${call} returned without a reply`,
      'return or await its request, and do not catch its errors',
    );
  }

  return {
    async put(key, value, signal) {
      await perform('put', signal, (send) => calls.put(send, key, encodeValue(value)));
      if (value !== null) readBack.wrote(key);
    },
    async get(key, signal) {
      const expectsValue = readBack.expectsValue(key);
      let stored: unknown;
      try {
        stored = await perform('get', signal, (send) => calls.get(send, key));
      } catch (thrown) {
        if (!(thrown instanceof MissingKey)) throw thrown;
      }
      const value = decodeValue(stored, expectsValue);
      if (value === null) readBack.missed(key, shortened(lastReply.trim(), 200));
      else readBack.found();
      return value;
    },
    async 'compare-and-set'(key, from, to, signal) {
      if (calls.compareAndSet === undefined)
        throw clientBug('the system offers compare-and-set, and its client has no compareAndSet');
      const expected = from === null ? null : encodeValue(from);
      const hasWritten = await perform('compare-and-set', signal, (send) =>
        calls.compareAndSet!(send, key, expected, encodeValue(to)),
      );
      if (hasWritten && to !== null) readBack.wrote(key);
      return hasWritten;
    },
    close: () => transport.close(),
  };
}
