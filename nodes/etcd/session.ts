/**
 * A client's session with one etcd node: each call is one request on one connection, never retried.
 * Only watches have other connections.
 */
import { storedNumber } from '../../src/core/data/padded-value.ts';
import { asRead, SessionError } from '../../src/core/model/error-registry.ts';
import { fail } from '../../src/core/seams/client.ts';
import type { Address, PadValue } from '../../src/core/seams/system.ts';
import type { RegisterSession } from '../../workloads/register-calls.ts';
import type { RevisionCalls } from '../../workloads/revisions.ts';
import { type EtcdApi, openEtcdChannel } from './channel.ts';
import type { EtcdLogin } from './gateway.ts';
import type { EtcdOptions } from './options.ts';
import { readProgress } from './progress.ts';
import { compareAndSetOf, putOf, rangeRequestOf, revisionIn, valueIn } from './requests.ts';
import { EtcdWatch } from './watch.ts';

export type EtcdSession = RegisterSession & RevisionCalls;

interface SessionOptions extends Pick<EtcdOptions, 'serializableReads'> {
  readonly api: EtcdApi;
  /** The API for watches ['gateway']. */
  readonly watchApi?: EtcdApi;
  readonly pad?: PadValue | undefined;
}

/**
 * A client that writes opens its watch anew after this many writes. etcd serves a watch that starts
 * in the past from its disk, which is other code than for one that stays open.
 */
const writesPerWatch = 20;

/** Resolves when the node has responded for the first time; rejects with `not-connected`. */
export async function openSession(
  address: Address,
  { api, watchApi = 'gateway', serializableReads, pad }: SessionOptions,
  login?: EtcdLogin,
): Promise<EtcdSession> {
  const { connection, ask } = await openEtcdChannel(api, address, login);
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
        watch = new EtcdWatch(watchApi, address, fromRevision);
      }
      return watch.read().catch(throwAsRead);
    },
    async 'read-key'(key, signal) {
      const { value, revision } = await read(key, signal);
      return { value: typeof value === 'string' ? storedNumber(key, value) : value, revision };
    },
    'read-progress': (fromRevision) =>
      readProgress(watchApi, address, fromRevision).catch(throwAsRead),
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
