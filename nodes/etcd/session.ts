/**
 * A client's session with one etcd node: each call is one request of the JSON gateway on one
 * connection, never retried. Only watches have other connections.
 *
 * A link accepts connections even if there is no node behind it. So the session first asks the node
 * for its version, which changes nothing, and sends other requests only after the response.
 */
import { storedNumber } from '../../src/core/data/padded-value.ts';
import { asRead, SessionError } from '../../src/core/model/error-registry.ts';
import { messageOf } from '../../src/core/errors.ts';
import { fail } from '../../src/core/seams/client.ts';
import type { Address, PadValue } from '../../src/core/seams/system.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import type { RevisionCalls } from '../../workloads/revisions.ts';
import { HttpConnection } from '../sdk/host/http-connection.ts';
import { callGateway, type EtcdLogin, type GatewayJson, logIn } from './gateway.ts';
import type { EtcdOptions } from './options.ts';
import { readProgress } from './progress.ts';
import {
  compareAndSetOf,
  putOf,
  rangeRequestOf,
  revisionIn,
  valueIn,
  type GatewayRequest,
} from './requests.ts';
import { EtcdWatch } from './watch.ts';

export type EtcdSession = RegisterSession & RevisionCalls;

interface SessionOptions extends Pick<EtcdOptions, 'serializableReads'> {
  readonly pad?: PadValue | undefined;
}

const openMsMax = 2000;
/**
 * A client that writes opens its watch anew after this many writes. etcd serves a watch that starts
 * in the past from its disk, which is other code than for one that stays open.
 */
const writesPerWatch = 20;

/** Resolves when the node has responded for the first time; rejects with `not-connected`. */
export async function openSession(
  address: Address,
  { serializableReads, pad }: SessionOptions,
  login?: EtcdLogin,
): Promise<EtcdSession> {
  const connection = await openConnection(address, login, AbortSignal.timeout(openMsMax));
  const ask = ({ path, body }: GatewayRequest, signal: AbortSignal): Promise<GatewayJson> =>
    callGateway(connection, path, body, signal);
  const read = (key: string, signal: AbortSignal) =>
    ask(rangeRequestOf(key, serializableReads), signal)
      .then((response) => ({ value: valueIn(response), revision: revisionIn(response) }))
      .catch(throwAsRead);
  let watch: EtcdWatch | undefined;
  let writesSinceOpen = 0;
  return {
    async get(key, signal) {
      return (await read(key, signal)).value;
    },
    async put(key, value, signal) {
      await ask(putOf(key, value), signal);
    },
    async 'compare-and-set'(key, from, to, signal) {
      const { succeeded = false } = await ask(compareAndSetOf(key, from, to), signal);
      if (typeof succeeded === 'boolean') return succeeded;
      throw new SessionError('bad-answer', `the transaction succeeded: ${String(succeeded)}?`);
    },
    async 'write-key'(key, value, signal) {
      writesSinceOpen += 1;
      if (writesSinceOpen === writesPerWatch) watch?.close();
      const stored = pad && value !== null ? pad(key, value) : value;
      const response = await ask(putOf(key, stored), signal);
      if (value === null && response['deleted'] === undefined) throw fail('no such key');
      return revisionIn(response);
    },
    async 'read-events'(fromRevision) {
      const isDue = writesSinceOpen >= writesPerWatch;
      if (watch === undefined || watch.isOver || watch.nextRevision !== fromRevision || isDue) {
        watch?.close();
        writesSinceOpen = 0;
        watch = new EtcdWatch(address, fromRevision);
      }
      return watch.read().catch(throwAsRead);
    },
    async 'read-key'(key, signal) {
      const { value, revision } = await read(key, signal);
      return { value: typeof value === 'string' ? storedNumber(key, value) : value, revision };
    },
    'read-progress': (fromRevision) => readProgress(address, fromRevision).catch(throwAsRead),
    isOpen: () => connection.isOpen,
    close() {
      watch?.close();
      connection.close();
      return Promise.resolve();
    },
  };
}

function throwAsRead(error: unknown): never {
  throw asRead(error);
}

async function openConnection(
  address: Address,
  login: EtcdLogin | undefined,
  signal: AbortSignal,
): Promise<HttpConnection> {
  const connection = await HttpConnection.open(address, signal);
  try {
    const { status } = await connection.ask({ method: 'GET', path: '/version' }, signal);
    if (status !== 200) throw new Error(`the version request returned status ${status}`);
    if (login !== undefined) await logIn(connection, login, signal);
    return connection;
  } catch (error) {
    connection.close();
    throw new SessionError('not-connected', messageOf(error));
  }
}
