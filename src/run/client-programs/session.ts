/**
 * Sessions that a client program (a client that the user has written in any language) serves. Each
 * takes a channel from the pool at `connect`, forwards its calls to it as lines of JSON, and
 * releases it at `close`. A result is `ok`, `fail` (it had no effect) or `info` (it may
 * have had one).
 */
import { SessionError } from '../../core/model/error-registry.ts';
import { usageError } from '../../core/errors.ts';
import type { CallReturnType } from '../../core/seams/calls.ts';
import { OperationError } from '../../core/seams/client.ts';
import type { ConnectContext, NodeAddress, Session } from '../../core/seams/system.ts';
import type { SessionChannel } from './channel.ts';
import { offeredCalls, type OfferedCalls } from './offered-calls.ts';
import type { ClientPool } from './pool.ts';
import { controlCalls, type Result } from './protocol.ts';

/**
 * Builds a system's `connect`. It receives no signal, so it times out after `connectTimeoutMs`.
 * `timeoutMs` is the operation timeout.
 */
export function connectThrough(
  pool: ClientPool,
  offers: readonly string[],
  timeoutMs: number,
  connectTimeoutMs = timeoutMs,
): (address: NodeAddress, context: ConnectContext) => Promise<Session> {
  const offered = offeredCalls(offers);
  return async (address, { client, node, nodes, options }) => {
    const fields = { args: [], ...address, timeoutMs, node, client, options, nodes };
    const { promise, resolve, reject } = Promise.withResolvers<unknown>();
    let session: OpenSession | undefined;
    const cancelAcquire = pool.acquire((channel) => {
      session = new OpenSession(pool, channel, offered);
      resolve(session.request('connect', JSON.stringify(fields).slice(1, -1)));
    });
    const timer = setTimeout(() => {
      cancelAcquire();
      session?.close();
      reject(new SessionError('not-connected', 'no client process was free in time'));
    }, connectTimeoutMs);
    // An interrupted run does not wait for it.
    timer.unref();
    try {
      await promise;
      return session!;
    } catch (thrown) {
      session?.close();
      throw thrown;
    } finally {
      clearTimeout(timer);
    }
  };
}

class OpenSession {
  isOpen = true;
  /** The node that served the last call, if the program has named one. */
  answeredBy: string | undefined;
  readonly #pool: ClientPool;
  /** Undefined once it is closed: the process may be serving another session. */
  #channel: SessionChannel | undefined;
  /** The `reject` functions of the requests without a result. */
  readonly #rejects = new Set<(error: Error) => void>();

  constructor(pool: ClientPool, channel: SessionChannel, offered: OfferedCalls) {
    this.#pool = pool;
    this.#channel = channel;
    for (const [name, { returns, onCall }] of offered) {
      const call = (...args: unknown[]) => {
        onCall?.(args, () => this.close());
        return this.#send(name, args, returns);
      };
      Object.assign(this, { [name]: call });
    }
  }

  /** An arrow function, so that an action can destructure it from its session. */
  readonly call = (name: string, ...args: unknown[]): Promise<unknown> => {
    if (typeof name === 'string' && !controlCalls.includes(name)) return this.#send(name, args);
    const error = usageError(
      `session.call() got ${JSON.stringify(name)}: expected a name other than ${controlCalls.join(', ')}, which the protocol uses`,
    );
    this.#pool.fail(error);
    return Promise.reject(error);
  };

  /** Sends a request and resolves to its value. `fields` is a JSON object without its braces. */
  request(call: string, fields: string, returns?: CallReturnType): Promise<unknown> {
    const channel = this.#channel;
    // The session is closed. The error must not mean `fail`, because earlier calls of the same
    // operation may have had an effect.
    if (channel === undefined) return Promise.reject(new SessionError('aborted'));
    return new Promise((resolve, reject) => {
      this.#rejects.add(reject);
      const onResult = ({ type, value, error, isOpen, answeredBy }: Result) => {
        if (this.#channel === undefined) return;
        this.#rejects.delete(reject);
        // An error ends the session, unless it is `fail` and the program reports `isOpen`. A
        // connection that failed once may be dead, and a plain client would never replace it.
        this.isOpen &&= type !== 'info' && (isOpen ?? type === 'ok');
        if (answeredBy) this.answeredBy = answeredBy;
        if (type === 'ok') resolve(value);
        else reject(new OperationError(type, error || 'no reason given'));
      };
      channel.send(call, fields, onResult, returns);
    });
  }

  close(): void {
    const channel = this.#channel;
    if (channel === undefined) return;
    this.#channel = undefined;
    this.isOpen = false;
    for (const reject of this.#rejects) reject(new SessionError('timeout'));
    this.#rejects.clear();
    channel.release();
  }

  #send(name: string, args: unknown[], returns?: CallReturnType): Promise<unknown> {
    // The signal is not needed: an operation that is abandoned closes its session.
    if (args.at(-1) instanceof AbortSignal) args.pop();
    return this.request(name, `"args":${JSON.stringify(args)}`, returns);
  }
}
