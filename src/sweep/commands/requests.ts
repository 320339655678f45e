/**
 * Follows the requests that the commands send. Each connection passes a proxy here on its way to
 * the clients' link, because neither an exit status nor the link shows what a node has accepted.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { NodeId } from '../../core/model/ids.ts';
import type { Address, ClientRoute } from '../../core/seams/system.ts';
import { formatOutside } from '../../core/model/outside.ts';
import type { SandboxRoute } from '../../runtimes/test-sandbox/closed-sandbox.ts';
import type { WireResult } from '../../wire/protocols/common/reader.ts';
import { isServiceCall } from '../../wire/protocols/registry.ts';
import { isDurable } from '../../wire/taps/dropper.ts';
import type { OpenExchange } from '../../wire/taps/policy.ts';
import type { ActiveFaults } from './active-faults.ts';
import { Connection } from './connection.ts';
import { Replies } from './replies.ts';

/** Random keys would otherwise add kinds without end. */
const kindsMax = 5000;

/** The writes of one period, by their kinds: a verb, also with its node, table, key or path. */
export class WriteTally {
  hasDurableWrite = false;
  readonly accepted = new Set<string>();
  /** With the last reply. */
  readonly refused = new Map<string, string>();
  /** The verb of each kind that names a node. */
  readonly verbsAtNodes = new Map<string, string>();

  note(node: NodeId, request: OpenExchange, result: WireResult | undefined): void {
    const { exchange, access } = request;
    const mustLast = isDurable(request);
    if (access.kind !== 'write' && !mustLast) return;
    const verb = /\w+/.exec(exchange.text)?.[0].toUpperCase() ?? '';
    const isRedirect = isServiceCall(exchange.protocol) && result?.text.startsWith('3');
    const isAccepted = result !== undefined && !result.isError && !isRedirect;
    this.hasDurableWrite ||= isAccepted && mustLast;
    const hasRoom = this.accepted.size + this.refused.size < kindsMax;
    const targets = hasRoom ? access.writes.map((each) => `${verb} ${each}`) : [];
    this.verbsAtNodes.set(`${verb} at ${node}`, verb);
    for (const kind of [verb, `${verb} at ${node}`, ...targets])
      if (isAccepted) this.accepted.add(kind);
      else this.refused.set(kind, result?.text ?? 'no reply');
  }
}

export class CommandRequests implements Disposable {
  /** The caller replaces it to begin a period. */
  writes = new WriteTally();
  /** The connections and pieces of data that the commands have sent, and those of the nodes. */
  sent = 0;
  replies = 0;
  trafficUnderFaults = 0;
  readonly usedNodes = new Set<NodeId>();
  readonly #resources = new DisposableStack();
  readonly #sockets = new Set<Socket>();
  readonly #periods = new Set<Replies>();
  readonly #faults: ActiveFaults;

  constructor(faults: ActiveFaults) {
    this.#faults = faults;
    // An idle connection that breaks shows no refusal.
    faults.listeners.add(({ type }) => {
      if (type === 'invoke' && this.#sockets.size > 0) this.#noteFault();
    });
  }

  /** Resolves with the result of `work`, and with what the nodes replied meanwhile. */
  async during<Result>(work: () => Promise<Result>): Promise<[Result, Replies]> {
    const period = new Replies();
    this.#periods.add(period);
    return [await work().finally(() => this.#periods.delete(period)), period];
  }

  /** Resolves with the same addresses, which now lead through the proxies. */
  async follow(routes: readonly ClientRoute[]): Promise<SandboxRoute[]> {
    const proxies = new Map<string, Address>();
    for (const { node, link } of routes)
      if (!proxies.has(formatOutside(link)))
        proxies.set(formatOutside(link), await this.#listen(node, link));
    return routes.map(({ host, port, link }) => ({
      host,
      port,
      target: proxies.get(formatOutside(link))!,
    }));
  }

  [Symbol.dispose](): void {
    this.#resources.dispose();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #listen(node: NodeId, link: Address): Promise<Address> {
    const options = { allowHalfOpen: true, noDelay: true };
    const server = createServer(options, (client) =>
      this.#relay(node, client, connect({ host: link.host, port: link.port, ...options })),
    );
    // A failed accept affects only one connection, whose client notices it.
    server.on('error', () => {});
    this.#resources.defer(() => void server.close());
    await once(server.listen({ host: '127.0.0.1', port: 0, backlog: 4096 }), 'listening');
    return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  }

  #relay(node: NodeId, client: Socket, server: Socket): void {
    const connection = new Connection(node, (this.sent += 1), this.#periods, (request, result) =>
      this.writes.note(node, request, result),
    );
    this.usedNodes.add(node);
    this.#noteTraffic();
    client.on('data', (bytes: Buffer) => {
      this.sent += 1;
      this.#noteTraffic();
      connection.fromClient(bytes);
    });
    server.on('data', (bytes: Buffer) => {
      this.replies += 1;
      this.#noteTraffic();
      connection.fromServer(bytes);
    });
    for (const event of ['end', 'error']) client.on(event, () => connection.clientEnded());
    for (const event of ['end', 'close']) server.on(event, () => connection.serverEnded());
    for (const [socket, other] of [
      [client, server],
      [server, client],
    ] as const) {
      this.#sockets.add(socket);
      socket.pipe(other);
      socket.on('error', () => reset(other));
      socket.on('close', () => this.#sockets.delete(socket));
    }
  }

  #noteTraffic(): void {
    if (this.#faults.isActive) this.trafficUnderFaults += 1;
    if (this.#faults.mayAffectReplies) this.#noteFault();
  }

  #noteFault(): void {
    for (const period of this.#periods) period.hasMetFault = true;
  }
}

/** A socket that is connecting or has ended cannot be reset. */
const reset = (socket: Socket): Socket =>
  socket.connecting || socket.writableEnded || socket.destroyed
    ? socket.destroy()
    : socket.resetAndDestroy();
