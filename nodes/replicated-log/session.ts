/** A client's session with one node of the replicated log's key-value store. */
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Value } from '../../src/core/seams/system.ts';
import type { LockCalls } from '../../workloads/lock.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import type { CounterCalls } from '../../workloads/counter.ts';
import type { DetectionCalls } from '../../workloads/detection.ts';
import type { WatchCalls, WatchedEvent } from '../../workloads/watch.ts';
import type { ClientEnv } from '../kit/node-connection.ts';
import { openRequestSession } from '../kit/session.ts';
import { isValue } from '../kit/values.ts';
import { watchClient } from '../patterns/state-watch/watch-client.ts';
import { leaseSession } from './lease-session.ts';
import type { StoreCall, SuspectedNodes } from './messages.ts';
import { movingSession } from './moving-session.ts';
import { readOptions, type Options } from './options.ts';

export type StoreSession = RegisterSession &
  CounterCalls &
  DetectionCalls &
  Required<LockCalls> &
  WatchCalls & { readonly answeredBy: string | undefined };

/** Input for a session besides the connection to its node. */
export interface SessionContext {
  readonly options: Readonly<Record<string, string>>;
  /** Connections to the other nodes, for retries. */
  readonly others: readonly ClientEnv[];
}

/**
 * Caches the parsed options, because while a node is down, its clients try to open hundreds of
 * sessions with the same ones.
 */
const parsedOptions = new WeakMap<SessionContext['options'], Options>();

/** Resolves when the node has sent its welcome; rejects with `not-connected`. */
export async function openSession(
  env: ClientEnv,
  client: string,
  { options: given, others }: SessionContext = { options: {}, others: [] },
): Promise<StoreSession> {
  const options = parsedOptions.get(given) ?? readOptions(given);
  parsedOptions.set(given, options);
  const retries = { countMax: options.retries, afterMs: options['retry-after-ms'], others };
  // For follower reads the client rotates among all nodes, and each `get` carries the newest log
  // index that it has seen.
  const session =
    options.reads === 'follower'
      ? movingSession<StoreCall | SuspectedNodes>([env, ...others], client)
      : await openRequestSession<StoreCall | SuspectedNodes>(env, client, retries);
  const get = (key: string, signal: AbortSignal): Promise<Value> => {
    const token = options.reads === 'follower' ? { seen: session.seen() } : {};
    return request({ call: 'get', key, ...token }, signal).then(valueOf);
  };
  const { request, isOpen, close } = session;
  const leases = leaseSession(env, client, request);
  const watch = watchClient(env, { match: 'prefix', key: '' });
  return Object.assign(new SessionBase(session.answeredBy), {
    get,
    put: (key, value, signal) => request({ call: 'put', key, value }, signal).then(() => {}),
    // Any reply but false counts as success, because a node with a planted bug may reply without a
    // value, before the outcome is known.
    'compare-and-set': (key, from, to, signal) =>
      request({ call: 'compare-and-set', key, from, to }, signal).then((set) => set !== false),
    async 'add-to-counter'(key, amount, signal) {
      await request({ call: 'add', key, amount }, signal);
    },
    'suspected-nodes': async (signal) =>
      (await request({ call: 'suspected-nodes' }, signal)) as readonly string[],
    'read-counter': async (key, signal) => Number(await get(key, signal)),
    async 'write-key'(key, value, signal) {
      const revision = await request({ call: 'put', key, value }, signal);
      if (typeof revision === 'number') return revision;
      throw new SessionError('bad-answer', 'the response to the write has no revision');
    },
    'read-events': async (from, signal) =>
      (await watch.read(from, signal)) as readonly WatchedEvent[],
    ...leases,
    isOpen,
    close() {
      leases.close();
      watch.close();
      return close();
    },
  } satisfies Omit<StoreSession, 'answeredBy'>);
}

/**
 * Provides the getter `answeredBy`, the node that served the last request. It is a class, because
 * creating an object literal with a getter is slow, and sessions are opened often.
 */
class SessionBase {
  readonly #node: () => string | undefined;

  constructor(node: () => string | undefined) {
    this.#node = node;
  }

  get answeredBy(): string | undefined {
    return this.#node();
  }
}

/** Validates a value, because a node with a planted bug may send the reply to another call. */
function valueOf(result: unknown): Value {
  if (isValue(result)) return result;
  throw new SessionError('bad-answer', `the value of a key is ${JSON.stringify(result)}`);
}
