/**
 * Injects the faults of names and addresses into nodes with separate networks.
 *
 * In a run with these faults, a node's hosts file has only its own names, and its guard serves the
 * others by DNS, as Docker and Kubernetes do. That shows who looks up whom. It also spares programs
 * that read the hosts file only once, or every five seconds as Go does.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { environmentError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { addressAt, type Deployment, roleAt } from '../../../core/model/roles.ts';
import type { AddressChange, MoveProgress, NameLookUps, Names } from '../../../core/seams/names.ts';
import { createMutex } from '../../../network/links/mutex.ts';
import type { AddressPlan } from '../address-plan.ts';
import { hostEntries, orderedNamesOf } from '../host-entries.ts';
import type { Network } from '../namespaces/network.ts';
import type { AddressMoves } from './moves.ts';
import type { NameUse } from './name-table.ts';

export class ClusterNames implements Names {
  /** The network's plan, with the addresses that a moved node must listen at and advertise. */
  readonly launchPlan: AddressPlan;
  readonly #deployment: Deployment;
  readonly #network: Network;
  readonly #moves: AddressMoves;
  /** The nodes of each name, which is in lower case. */
  readonly #owners = new Map<string, NodeId[]>();
  readonly #withdrawn = new Set<NodeId>();
  readonly #pinned = new Set<NodeId>();
  readonly #exclusively = createMutex();

  constructor(deployment: Deployment, network: Network, moves: AddressMoves) {
    this.#deployment = deployment;
    this.#network = network;
    this.#moves = moves;
    this.launchPlan = withMoves(network.addressPlan, deployment, moves);
    for (const node of deployment.topology.nodes)
      for (const name of new Set(
        orderedNamesOf(deployment, node).map((each) => each.toLowerCase()),
      ))
        this.#owners.set(name, [...(this.#owners.get(name) ?? []), node]);
  }

  /** The file is overwritten and not replaced, because it is mounted. */
  async beforeStart(node: NodeId, hostsFile: string): Promise<void> {
    const lines = readFileSync(hostsFile, 'utf8').split('\n');
    writeFileSync(hostsFile, lines.map((line) => this.#withOwnNamesOnly(node, line)).join(''));
    if (this.#withdrawn.delete(node)) await this.#exclusively(() => this.#publish());
  }

  async lookUps(): Promise<readonly NameLookUps[]> {
    const ofNodes = this.#deployment.topology.nodes.map(async (from) => {
      const { uses } = await this.#network.egress.names(from);
      const all = uses.flatMap((use) => this.#meantBy(from, use.name).map((to) => ({ to, use })));
      return Array.from(
        Map.groupBy(all, ({ to }) => to),
        ([to, same]) => ({ from, to, ...failuresIn(same.map(({ use }) => use)) }),
      );
    });
    return (await Promise.all(ofNodes)).flat();
  }

  withdraw(node: NodeId): Promise<void> {
    this.#withdrawn.add(node);
    return this.#exclusively(() => this.#publish());
  }

  restore(): Promise<void> {
    this.#withdrawn.clear();
    return this.#exclusively(() => this.#publish());
  }

  move(node: NodeId): Promise<AddressChange> {
    return this.#exclusively(() =>
      this.#moves.move(node, this.#moves.takeSpare(), () => this.#publish()),
    );
  }

  moves(): Promise<readonly MoveProgress[]> {
    return this.#exclusively(() => this.#moves.progress());
  }

  undoIfPinned(node: NodeId): Promise<boolean> {
    return this.#exclusively(async () => {
      if (this.#moves.listensAtHome(node)) {
        this.#pinned.add(node);
        await this.#moves.move(node, this.#network.addresses.of(node), () => this.#publish());
      }
      return this.#pinned.has(node);
    });
  }

  /** Returns the line of a hosts file with its line break, or nothing if no name is left. */
  #withOwnNamesOnly(node: NodeId, line: string): string {
    const [address, ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    const ownersOf = (name: string): NodeId[] => this.#owners.get(name.toLowerCase()) ?? [];
    const kept = names.filter((name) => ownersOf(name).every((owner) => owner === node));
    if (kept.length === 0) return '';
    const isOwn = kept.some((name) => ownersOf(name).length > 0);
    const moved = isOwn ? this.#moves.addressOf(node) : undefined;
    return `${moved ?? address} ${kept.join(' ')}\n`;
  }

  /** A name that a node shares with its peers is for discovery, and addresses none of them. */
  #meantBy(from: NodeId, name: string): readonly NodeId[] {
    const owners = this.#owners.get(name) ?? [];
    return owners.includes(from) ? [] : owners;
  }

  async #publish(): Promise<void> {
    const { egress, advertised } = this.#network;
    const { nodes } = this.#deployment.topology;
    const addressOf = (node: NodeId): string | undefined =>
      this.#withdrawn.has(node) ? undefined : (this.#moves.addressOf(node) ?? advertised(node));
    const updates = nodes.map(async (node) => {
      // A node may listen at its role's name, which must therefore resolve to itself first.
      const hosts = hostEntries(this.#deployment, [...new Set([node, ...nodes])], addressOf);
      const served = await egress.names(node, hosts);
      if (!isDeepStrictEqual(served.hosts, hosts))
        throw environmentError(`the DNS server of ${node} has not taken the new names`);
    });
    await Promise.all(updates);
  }
}

function failuresIn(uses: readonly NameUse[]): Omit<NameLookUps, 'from' | 'to'> {
  const agesMs = uses.flatMap(({ failedMsAgo }) => failedMsAgo ?? []);
  return {
    failures: uses.reduce((sum, { failures }) => sum + failures, 0),
    ...(agesMs.length > 0 && { failedMsAgo: Math.min(...agesMs) }),
  };
}

const withMoves = (
  plan: AddressPlan,
  deployment: Deployment,
  moves: AddressMoves,
): AddressPlan => ({
  ...plan,
  nodeIn(node) {
    const settings = plan.nodeIn(node);
    return { ...settings, listenHost: moves.addressOf(node) ?? settings.listenHost };
  },
  client(node) {
    const host = moves.addressOf(node);
    return host === undefined ? plan.client(node) : addressAt(host, roleAt(deployment, node).ports);
  },
});
