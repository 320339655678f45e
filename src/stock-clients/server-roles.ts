/** Decides which roles of a system a stock client talks to, and describes their nodes. */
import { type PlannedRole, soleRole } from '../core/model/topology.ts';
import type { Role } from '../core/seams/role.ts';
import type {
  Address,
  NodeAddress,
  NodeAddresses,
  ProbeScript,
  System,
} from '../core/seams/system.ts';
import type { Server } from './stock-client.ts';

/** The signs that a role may speak the client's protocol. The client then asks its nodes. */
export interface ProtocolSigns {
  readonly ports: readonly number[];
  readonly probe: ProbeScript | undefined;
}

export class ServerRoles {
  readonly #planned: readonly PlannedRole[] | undefined;
  readonly #signs: ProtocolSigns;
  readonly #roles: Map<string, Role>;
  readonly #clients: readonly string[];

  /** `namesClients` is true if the definition has `clients`. */
  constructor({ roles, plannedRoles }: System, signs: ProtocolSigns, namesClients: boolean) {
    this.#planned = plannedRoles;
    this.#signs = signs;
    this.#roles = new Map(Object.entries(roles));
    const serving = plannedRoles?.filter(({ servesClients }) => servesClients);
    const planned = serving?.map(({ name }) => name) ?? [soleRole];
    // The usual default, the roles that nothing depends on, would be a web console or an exporter.
    const matching = Object.keys(roles).filter((name) => this.#matchesAtClientPort(roles[name]!));
    this.#clients = namesClients || matching.length === 0 ? planned : matching;
  }

  servesClients(name: string): boolean {
    return this.#clients.includes(name);
  }

  includes(name: string): boolean {
    return this.usesClientPort(name) || this.#otherPortOf(this.#roles.get(name)!) !== undefined;
  }

  /** Whether the client talks to the role at its client port. */
  usesClientPort(name: string): boolean {
    return this.servesClients(name) || this.#matchesAtClientPort(this.#roles.get(name)!);
  }

  /** For a role whose ports were found while it ran. */
  replace(name: string, role: Role): void {
    this.#roles.set(name, role);
  }

  serversAmong(nodes: NodeAddresses): Server[] {
    return Object.entries(nodes)
      .filter(([node]) => this.includes(this.#roleOf(node)))
      .map(([node, address]) => this.serverAt(node, address));
  }

  serverAt(node: string, address: NodeAddress): Server {
    const name = this.#roleOf(node);
    const role = this.#roles.get(name)!;
    const servesClients = this.servesClients(name);
    const { client } = role.members?.[node]?.ports ?? role.ports!;
    const server = { node, address, listenPort: client, servesClients };
    if (this.usesClientPort(name)) return server;
    // Behind a proxy, the client port may be that of an agent such as Patroni.
    const other = this.#otherPortOf(role)!;
    const others: Readonly<Record<string, Address>> = address.others;
    return {
      ...server,
      address: { ...address, ...others[other.name] },
      listenPort: other.port,
    };
  }

  #matchesAtClientPort({ ports, probe, clientProbe = probe }: Role): boolean {
    if (ports === undefined) return false;
    const hasProbe = clientProbe !== undefined && clientProbe === this.#signs.probe;
    return hasProbe || this.#signs.ports.includes(ports.client);
  }

  #otherPortOf({ ports }: Role): { readonly name: string; readonly port: number } | undefined {
    return Object.entries(ports?.others ?? {})
      .map(([name, port]) => ({ name, port }))
      .find(({ port }) => this.#signs.ports.includes(port));
  }

  #roleOf(node: string): string {
    if (this.#planned === undefined) return soleRole;
    const named = this.#planned.find(({ name, count }) =>
      typeof count === 'object' ? count.includes(node) : name === node,
    );
    // The other nodes are numbered: `db-1`.
    return named?.name ?? node.replace(/-\d+$/, '');
  }
}
