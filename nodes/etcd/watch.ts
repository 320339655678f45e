/**
 * A watch of all keys. Its stream stays open between the client's calls, as that of a Kubernetes
 * informer does, and has a separate connection.
 */
import { storedNumber } from '../../src/core/data/padded-value.ts';
import { messageOf } from '../../src/core/errors.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { Address } from '../../src/core/seams/system.ts';
import type { Compacted, WatchedEvent } from '../../workloads/watch.ts';
import { HttpConnection } from '../sdk/host/http-connection.ts';
import type { EtcdApi } from './channel.ts';
import { type GatewayJson, isGatewayJson } from './gateway.ts';
import { openGrpcWatch } from './grpc-watch.ts';
import { watchRequestOf } from './requests.ts';

/** How long a call waits for an event before it returns none. */
const waitMsMax = 200;

export class EtcdWatch {
  /** The revision at which the client is expected to continue. */
  nextRevision: number;
  readonly #closed = new AbortController();
  #events: WatchedEvent[] = [];
  /** Why the stream is over, once it is. */
  #end: Compacted | SessionError | undefined;
  #onChange: (() => void) | undefined;

  constructor(api: EtcdApi, address: Address, fromRevision: number) {
    this.nextRevision = fromRevision;
    void this.#follow(resultsOf(api, address, fromRevision, this.#closed.signal))
      .catch((error: unknown) =>
        error instanceof SessionError
          ? error
          : new SessionError('connection-lost', messageOf(error)),
      )
      .then((end) => {
        this.#end = end;
        this.#onChange?.();
      });
  }

  /** Whether the stream has ended, and all its events were read. */
  get isOver(): boolean {
    return this.#end !== undefined && this.#events.length === 0;
  }

  /** The events that have arrived since the last call. Throws if the stream is broken. */
  async read(): Promise<readonly WatchedEvent[] | Compacted> {
    if (this.#events.length === 0 && this.#end === undefined) await this.#nextChange();
    if (this.#end !== undefined && this.#events.length === 0) {
      if (this.#end instanceof SessionError) throw this.#end;
      return this.#end;
    }
    const events = this.#events;
    this.#events = [];
    const [newest = 0] = events.at(-1) ?? [];
    this.nextRevision = Math.max(this.nextRevision, newest + 1);
    return events;
  }

  close(): void {
    this.#closed.abort();
  }

  #nextChange(): Promise<void> {
    return new Promise((resolve) => {
      this.#onChange = resolve;
      AbortSignal.timeout(waitMsMax).addEventListener('abort', () => resolve());
    });
  }

  /** Resolves if the events are compacted, and rejects if the stream ends otherwise. */
  async #follow(results: AsyncIterable<GatewayJson>): Promise<Compacted> {
    for await (const result of results) {
      // etcd still has the events of the revision that it has compacted to.
      const compactRevision = Number(result['compact_revision'] ?? 0);
      if (compactRevision > 0) return { compacted: compactRevision - 1 };
      if (result['canceled'] === true)
        throw new SessionError('node-failed', JSON.stringify(result).slice(0, 200));
      const events = eventsIn(result);
      if (events.length === 0) continue;
      this.#events = this.#events.concat(events);
      this.#onChange?.();
    }
    throw new SessionError('connection-lost', 'the stream of events ended');
  }
}

async function* resultsOf(
  api: EtcdApi,
  address: Address,
  fromRevision: number,
  signal: AbortSignal,
): AsyncGenerator<GatewayJson, void> {
  const { path, body } = watchRequestOf(fromRevision);
  if (api === 'grpc') return yield* (await openGrpcWatch(address, body, signal)).results;
  const connection = await HttpConnection.open(address, signal);
  const lines = connection.lines({ method: 'POST', path: `/v3/${path}`, body }, signal);
  for await (const line of lines) yield watchResultOf(line);
}

/** One message of a watch's stream. Throws if it reports an error. */
export function watchResultOf(line: string): GatewayJson {
  const { result } = JSON.parse(line) as GatewayJson;
  if (!isGatewayJson(result)) throw new SessionError('node-failed', line.slice(0, 200));
  return result;
}

export const eventsIn = ({ events }: GatewayJson): WatchedEvent[] =>
  Array.isArray(events) ? (events as GatewayEvent[]).map(eventOf) : [];

interface GatewayEvent {
  readonly type?: 'DELETE';
  readonly kv: { readonly key: string; readonly value: string; readonly mod_revision: string };
}

const eventOf = ({ type, kv }: GatewayEvent): WatchedEvent => [
  Number(kv.mod_revision),
  decoded(kv.key),
  type === 'DELETE' ? null : storedNumber(decoded(kv.key), decoded(kv.value)),
];

const decoded = (base64: string): string => Buffer.from(base64, 'base64').toString();
