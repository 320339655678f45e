/**
 * Carries the declared UDP ports of links in a shared network, where the name of a peer resolves to
 * the address of the link to it. Toxiproxy serves TCP only.
 *
 * An entrance is a socket at a link's address that stands for one socket of its receiver. A
 * datagram from n1:7000 enters at n1→n2, and leaves from the entrance that stands for n1:7000 on
 * n2→n1. So n2 sees the address that it knows n1 by, and its reply gets the faults of n2→n1.
 */
import type { RemoteInfo, Socket } from 'node:dgram';
import { type HostPair, linkName, type NodeId } from '../../core/model/ids.ts';
import { TrafficLog } from '../../core/model/traffic-log.ts';
import { seededRandom } from '../../core/random.ts';
import type { LinkFault, LinkFaultKind } from '../../core/seams/runtime.ts';
import type { Address } from '../../core/seams/system.ts';
import type { SeenTraffic } from '../../core/seams/traffic.ts';
import { hostClock } from '../../core/time.ts';
import { DatagramProbes } from './probes.ts';
import { DatagramShaper, type ShaperApi } from './shaper.ts';
import { bindSocket } from './socket.ts';

export interface DatagramRoute {
  readonly link: HostPair;
  readonly listenHost: string;
  readonly upstreamHost: string;
  /** The receiver's declared ports. A link without any carries only replies. */
  readonly ports: readonly number[];
}

interface Entrance {
  readonly pair: HostPair;
  readonly socket: Promise<Socket>;
  target: Address;
}

/** The entrances for replies to undeclared ports. The one that was used longest ago is closed. */
const replyEntrancesMax = 2048;

export class DatagramProxy implements ShaperApi {
  /** Both by link and port. */
  readonly #declared = new Map<string, Entrance>();
  readonly #forReplies = new Map<string, Entrance>();
  readonly #listenHosts = new Map<string, string>();
  readonly #traffic = new TrafficLog();
  readonly #probes = new DatagramProbes();
  #shaper!: DatagramShaper;
  #probeSocket: Socket | undefined;

  /** Must be called first, with at least one route. If it fails, no port stays open. */
  async open(routes: readonly DatagramRoute[], seed: string): Promise<void> {
    this.#shaper = new DatagramShaper(hostClock, seededRandom(seed).fork('datagrams'));
    this.#probeSocket = await bindSocket({ host: routes[0]!.listenHost, port: 0 });
    this.#probes.receiveAt(this.#probeSocket);
    for (const { link, listenHost, upstreamHost, ports } of routes) {
      this.#listenHosts.set(linkName(link), listenHost);
      for (const port of ports) {
        const socket = bindSocket({ host: listenHost, port }).then((bound) =>
          bound.once('message', () => this.#traffic.add(link.from, link.to, 'udp', port)),
        );
        const entrance = this.#serve({ pair: link, socket, target: { host: upstreamHost, port } });
        this.#declared.set(keyOf(link, port), entrance);
      }
    }
    try {
      await Promise.all(this.#declared.values().map(({ socket }) => socket));
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  install(pair: HostPair, fault: LinkFault): void {
    this.#shaper.install(pair, fault);
  }

  heal(kinds: readonly LinkFaultKind[], pair?: HostPair): boolean {
    return this.#shaper.heal(kinds, pair);
  }

  seenTraffic(nodes: readonly NodeId[]): readonly SeenTraffic[] {
    return this.#traffic.between(nodes);
  }

  async probe(pair: HostPair, timeoutMs: number, bytesMin: number): Promise<number | undefined> {
    const socket = this.#probeSocket!;
    const { address, port } = (await this.#entranceTo(pair, socket.address()).socket).address();
    return this.#probes.send(socket, { host: address, port }, timeoutMs, bytesMin);
  }

  async close(): Promise<void> {
    this.#probeSocket?.close();
    const entrances = [...this.#declared.values(), ...this.#forReplies.values()];
    await Promise.all(entrances.map((each) => withSocket(each, (socket) => socket.close())));
  }

  #serve(entrance: Entrance): Entrance {
    const forward = (bytes: Buffer, sender: RemoteInfo): void =>
      this.#shaper.pass(entrance.pair, bytes.length, () => {
        const { host, port } = entrance.target;
        const exit = this.#entranceTo(reverseOf(entrance.pair), sender);
        void withSocket(exit, (socket) => socket.send(bytes, port, host));
      });
    void withSocket(entrance, (socket) => socket.on('message', forward));
    return entrance;
  }

  /** Finds or opens the entrance that stands for this socket of the pair's receiver. */
  #entranceTo(pair: HostPair, { address, port }: Pick<RemoteInfo, 'address' | 'port'>): Entrance {
    const key = keyOf(pair, port);
    const declared = this.#declared.get(key);
    if (declared !== undefined) return declared;
    const target = { host: address, port };
    const entrance =
      this.#forReplies.get(key) ?? this.#serve({ pair, socket: this.#bind(pair, port), target });
    // A restarted container may have another address.
    entrance.target = target;
    this.#forReplies.delete(key);
    this.#forReplies.set(key, entrance);
    if (this.#forReplies.size > replyEntrancesMax) {
      const [oldestKey, oldest] = this.#forReplies.entries().next().value!;
      this.#forReplies.delete(oldestKey);
      void withSocket(oldest, (socket) => socket.close());
    }
    return entrance;
  }

  #bind(pair: HostPair, port: number): Promise<Socket> {
    const host = this.#listenHosts.get(linkName(pair));
    // No link leads to a node without ports, so replies to it use the address of its own link.
    if (host === undefined)
      return bindSocket({ host: this.#listenHosts.get(linkName(reverseOf(pair)))!, port: 0 });
    // In the host's network, a node's unbound socket occupies its port on every address.
    return bindSocket({ host, port }).catch(() => bindSocket({ host, port: 0 }));
  }
}

const keyOf = (pair: HostPair, port: number): string => `${linkName(pair)}:${port}`;

const reverseOf = ({ from, to }: HostPair): HostPair => ({ from: to, to: from });

/** Does nothing if the socket could not be opened, or has been closed. */
const withSocket = ({ socket }: Entrance, use: (socket: Socket) => unknown): Promise<unknown> =>
  socket.then(use).catch(() => {});
