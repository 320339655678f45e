/**
 * Translates what servers call each other into the names of nodes. A name is never guessed: `2`
 * may be n2 or n3, and one member under two names would look like two candidates.
 */
import type { NodeId } from '../../core/model/ids.ts';
import {
  clientPortsOf,
  type Deployment,
  hostNamesOf,
  memberAt,
  roleAt,
} from '../../core/model/roles.ts';

/** The nodes that have claimed each name. */
type Claims = Map<string, Set<NodeId>>;

export class MemberNames {
  readonly #nodes: readonly NodeId[];
  readonly #hosts: Claims = new Map();
  /** By group and id, because each cluster of a system may have a member 1. */
  readonly #ids: Claims = new Map();

  constructor(deployment: Deployment) {
    this.#nodes = deployment.topology.nodes;
    for (const node of this.#nodes) {
      const { ipAddress } = memberAt(deployment, node);
      const { ports } = roleAt(deployment, node);
      if (ipAddress !== undefined) this.addHost(ipAddress, node);
      for (const host of hostNamesOf(deployment, node)) this.addHost(host, node);
      // The members of a local cluster differ only in their ports.
      for (const port of [...clientPortsOf(ports), ...(ports?.peers ?? [])])
        for (const host of ['localhost', '127.0.0.1', '']) this.addHost(`${host}:${port}`, node);
    }
  }

  addHost(host: string, node: NodeId): void {
    claim(this.#hosts, host.toLowerCase(), node);
  }

  addId(group: string | undefined, id: string, node: NodeId): void {
    claim(this.#ids, `${group} ${id}`, node);
  }

  /** Undefined unless exactly one node has this id, name or address. */
  nodeOf(group: string | undefined, name: string): NodeId | undefined {
    const byId = this.#ids.get(`${group} ${name}`);
    if (byId !== undefined) return soleOf(byId);
    if (this.#nodes.includes(name as NodeId)) return name as NodeId;
    const address = name.toLowerCase().replace(/^\w+:\/\//, '');
    return soleOf(this.#hosts.get(address) ?? this.#hosts.get(address.replace(/:\d+$/, '')));
  }
}

function claim(claims: Claims, name: string, node: NodeId): void {
  claims.set(name, (claims.get(name) ?? new Set<NodeId>()).add(node));
}

const soleOf = (nodes: ReadonlySet<NodeId> | undefined): NodeId | undefined =>
  nodes?.size === 1 ? [...nodes][0] : undefined;
