/** Collects the traffic between nodes, in memory that does not grow with the length of a run. */
import type { SeenTraffic, TransportProtocol } from '../seams/traffic.ts';
import type { NodeId } from './ids.ts';

/** For each sender, receiver and protocol. */
const portsMax = 32;

/** Linux gives sockets without a chosen port one from this number on. */
export const ephemeralPortFirst = 32_768;

interface Route {
  readonly from: string;
  readonly to: string;
  readonly protocol: TransportProtocol;
  readonly ports: Set<number>;
}

export class TrafficLog {
  readonly #routes = new Map<string, Route>();

  add(from: string, to: string, protocol: TransportProtocol, port: number): void {
    const key = routeKey(from, to, protocol);
    if (!this.#routes.has(key)) this.#routes.set(key, { from, to, protocol, ports: new Set() });
    const { ports } = this.#routes.get(key)!;
    ports.add(ports.size < portsMax || ports.has(port) ? port : 0);
  }

  has(from: string, to: string, protocol: TransportProtocol): boolean {
    return this.#routes.has(routeKey(from, to, protocol));
  }

  /** The traffic from each of these nodes to the others, in their order. */
  between(nodes: readonly NodeId[]): readonly SeenTraffic[] {
    const indexOf = (host: string): number => nodes.indexOf(host as NodeId);
    return [...this.#routes.values()]
      .filter(({ from, to }) => from !== to && indexOf(from) >= 0 && indexOf(to) >= 0)
      .flatMap(({ from, to, protocol, ports }) =>
        Array.from(ports, (port) => ({ from: from as NodeId, to: to as NodeId, protocol, port })),
      )
      .toSorted(
        (a, b) =>
          indexOf(a.from) - indexOf(b.from) ||
          indexOf(a.to) - indexOf(b.to) ||
          a.protocol.localeCompare(b.protocol) ||
          a.port - b.port,
      );
  }
}

const routeKey = (from: string, to: string, protocol: TransportProtocol): string =>
  `${from} ${to} ${protocol}`;
