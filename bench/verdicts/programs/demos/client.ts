/** Sends numbered requests to the demo nodes, and reads their watches. */
import { randomUUID } from 'node:crypto';
import { type NodeAddresses, SessionError, type SessionErrorCode } from 'dsp-harness';
import { Connection, type Frame } from './connection.ts';

type Change = readonly [revision: number, key: string, value: number | null];

const retryAfterMs = 300;
const watchWaitMs = 200;

export class Client {
  /** The node that was asked last. */
  node: string;
  /** The newest log index in any reply. */
  seen = 0;
  readonly #name = randomUUID();
  readonly #nodes: NodeAddresses;
  readonly #connections = new Map<string, Connection>();
  #requests = 0;
  #watch: { readonly connection: Connection; next: number } | undefined;

  private constructor(node: string, nodes: NodeAddresses) {
    this.node = node;
    this.#nodes = nodes;
  }

  static async open(node: string, nodes: NodeAddresses): Promise<Client> {
    const client = new Client(node, nodes);
    await client.#connection();
    return client;
  }

  moveToNextNode(): void {
    const names = Object.keys(this.#nodes);
    this.node = names[(names.indexOf(this.node) + 1) % names.length]!;
  }

  ask<Result>(call: object, signal: AbortSignal): Promise<Result> {
    return this.#attempt(this.#numbered(call), signal);
  }

  /** Repeats a request at the next node. If that refuses, the first attempt may still succeed. */
  async askWithRetry<Result>(call: object, signal: AbortSignal): Promise<Result> {
    const request = this.#numbered(call);
    try {
      const soon = AbortSignal.any([signal, AbortSignal.timeout(retryAfterMs)]);
      return await this.#attempt(request, soon);
    } catch (first) {
      if (signal.aborted) throw first;
      this.moveToNextNode();
      return this.#attempt<Result>(request, signal).catch(() => {
        throw new SessionError('timeout');
      });
    }
  }

  /** Continues the open watch if it stands at `from`, and otherwise starts another. */
  async readChanges(from: number, signal: AbortSignal): Promise<Change[]> {
    const frames: Frame[] = [];
    if (this.#watch?.next !== from || !this.#watch.connection.isOpen) {
      this.#watch?.connection.close();
      const connection = await Connection.open(this.#nodes[this.node]!);
      // It has no position until the node has confirmed it.
      this.#watch = { connection, next: NaN };
      connection.send({ kind: 'watch', match: 'prefix', key: '', from });
      frames.push(await connection.next(signal));
    } else {
      const wait = AbortSignal.timeout(watchWaitMs);
      try {
        frames.push(await this.#watch.connection.next(wait));
      } catch (error) {
        if (!wait.aborted) throw error;
      }
    }
    frames.push(...this.#watch.connection.drain());
    if (frames.some(({ kind }) => kind === 'compacted')) {
      this.#watch.connection.close();
      throw new SessionError('revision-compacted');
    }
    const changes = frames.flatMap(({ events = [] }) => events as Change[]);
    this.#watch.next = changes.length === 0 ? from : changes.at(-1)![0] + 1;
    return changes;
  }

  close(): void {
    this.#watch?.connection.close();
    for (const connection of this.#connections.values()) connection.close();
  }

  #numbered(call: object): Frame {
    return { kind: 'request', id: ++this.#requests, client: this.#name, ...call };
  }

  async #attempt<Result>(request: Frame, signal: AbortSignal): Promise<Result> {
    const connection = await this.#connection();
    if (signal.aborted) throw new SessionError('not-sent');
    connection.send(request);
    for (;;) {
      const { id, ok, code, value, at = 0 } = await connection.next(signal);
      if (id !== request['id']) continue;
      if (ok !== true) throw new SessionError(code as SessionErrorCode);
      this.seen = Math.max(this.seen, at as number);
      return value as Result;
    }
  }

  async #connection(): Promise<Connection> {
    const { node } = this;
    if (!this.#connections.get(node)?.isOpen)
      this.#connections.set(node, await Connection.open(this.#nodes[node]!));
    return this.#connections.get(node)!;
  }
}
