/** Changes the addresses of nodes in separate networks, and reads back who dials which. */
import { environmentError, messageOf } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { AddressChange, MoveProgress } from '../../../core/seams/names.ts';
import { hostClock, nsPerSecond } from '../../../core/time.ts';
import { listenersAt, tcpTablesOf } from '../../tcp-table.ts';
import type { NetworkAddresses } from '../namespaces/addresses.ts';
import { inNetwork, type Namespaces } from '../namespaces/namespaces.ts';
import { hubMoveRules, type MovedNode, movesTable, nodeMoveRules } from './move-rules.ts';

/** Last bytes of the run's /24 that `../namespaces/addresses.ts` leaves unused. */
const nowhereByte = 200;
const spareBytes = Array.from({ length: 50 }, (_, index) => 201 + index);

interface Move extends MovedNode {
  readonly previous: string;
  readonly atNs: number;
}

interface SetListing {
  readonly nftables: readonly { readonly set?: { readonly elem?: readonly string[] } }[];
}

/** Its calls must not overlap. */
export class AddressMoves {
  readonly #addresses: NetworkAddresses;
  readonly #namespaces: Namespaces;
  readonly #nowhere: string;
  /** The address that has been free for longest comes first. */
  readonly #spare: string[];
  readonly #moves = new Map<NodeId, Move>();

  constructor(addresses: NetworkAddresses, namespaces: Namespaces) {
    const withLastByte = (byte: number): string => addresses.hub.replace(/\d+$/, String(byte));
    this.#addresses = addresses;
    this.#namespaces = namespaces;
    this.#nowhere = withLastByte(nowhereByte);
    this.#spare = spareBytes.map(withLastByte);
  }

  /** Why the kernel refuses the rules; undefined if it accepts them. */
  whyUnsupported(): Promise<string | undefined> {
    const rules = nodeMoveRules([], this.#addresses.hub, this.#nowhere, []);
    return inNetwork(this.#namespaces.hub, ['nft', '--check', '-f', '-'], rules).then(
      () => undefined,
      (error: unknown) => `this kernel cannot rewrite packets: ${messageOf(error).split('\n')[0]}`,
    );
  }

  /** Undefined for a node that has never moved. */
  addressOf(node: NodeId): string | undefined {
    return this.#moves.get(node)?.current;
  }

  takeSpare(): string {
    const address = this.#spare.shift();
    if (address === undefined) throw environmentError('the network has no spare address');
    return address;
  }

  /**
   * `publish` updates DNS. It precedes the rules, so that a node without a cache is not recorded as
   * dialling the old address.
   */
  async move(node: NodeId, current: string, publish: () => Promise<void>): Promise<AddressChange> {
    const home = this.#addresses.of(node);
    const previous = this.addressOf(node) ?? home;
    const dialled = await this.#readDialled();
    for (const [each, move] of this.#moves)
      this.#moves.set(each, { ...move, vacated: move.vacated.filter((old) => old !== current) });
    const vacated = [...(this.#moves.get(node)?.vacated ?? []), previous];
    const move: Move = { home, current, previous, vacated, atNs: hostClock.now() };
    await this.#changeInterface(node, move);
    this.#moves.set(node, move);
    if (previous !== home) this.#spare.push(previous);
    await publish();
    await this.#installRules((caller) =>
      (dialled.get(caller) ?? []).filter((each) => each !== current && !vacated.includes(each)),
    );
    return { oldAddress: previous, newAddress: current };
  }

  async progress(): Promise<readonly MoveProgress[]> {
    const dialled = [...(await this.#readDialled())];
    const callersOf = (addresses: readonly string[]): NodeId[] =>
      dialled
        .filter(([, tried]) => tried.some((address) => addresses.includes(address)))
        .map(([caller]) => caller);
    return Array.from(this.#moves, ([node, { current, previous, vacated, atNs }]) => {
      const following = callersOf([current]);
      return {
        node,
        oldAddress: previous,
        newAddress: current,
        ageSeconds: (hostClock.now() - atNs) / nsPerSecond,
        following,
        stale: callersOf(vacated).filter((caller) => !following.includes(caller)),
      };
    });
  }

  /** Whether a moved node has a port that is open at its first address only. */
  listensAtHome(node: NodeId): boolean {
    const move = this.#moves.get(node);
    if (move === undefined) return false;
    const tables = tcpTablesOf(this.#namespaces.nodes.get(node)!);
    const reachable = listenersAt(tables, move.current);
    return listenersAt(tables, move.home).some((port) => !reachable.includes(port));
  }

  async #changeInterface(node: NodeId, { home, previous, current }: Move): Promise<void> {
    const commands = [
      // In this order, because an interface loses its routes with its last address.
      `address add ${current}/32 dev eth0 scope global`,
      `address flush dev eth0 to ${previous}/32`,
      // Packets still arrive for the home, and are translated only after routing.
      `route replace local ${home} dev lo`,
      'address show dev eth0',
    ];
    const pid = this.#namespaces.nodes.get(node)!;
    const shown = await inNetwork(pid, ['ip', '-batch', '-'], `${commands.join('\n')}\n`);
    if (!shown.includes(`inet ${current}/`) || shown.includes(`inet ${previous}/`))
      throw environmentError(`the address of ${node} has not changed to ${current}`);
  }

  async #installRules(dialledBy: (node: NodeId) => readonly string[]): Promise<void> {
    const { hub, nodes } = this.#namespaces;
    const moved = [...this.#moves.values()];
    const install = (pid: number, rules: string): Promise<string> =>
      inNetwork(pid, ['nft', '-f', '-'], rules);
    await Promise.all([
      install(hub, hubMoveRules(moved, this.#addresses.clients, this.#nowhere)),
      ...Array.from(nodes, ([node, pid]) =>
        install(
          pid,
          nodeMoveRules(moved, this.#addresses.of(node), this.#nowhere, dialledBy(node)),
        ),
      ),
    ]);
  }

  async #readDialled(): Promise<ReadonlyMap<NodeId, readonly string[]>> {
    if (this.#moves.size === 0) return new Map();
    const command = ['nft', '--json', '--numeric', 'list', 'set', 'ip', movesTable, 'dialled'];
    const sets = Array.from(this.#namespaces.nodes, async ([node, pid]) => {
      const { nftables } = JSON.parse(await inNetwork(pid, command)) as SetListing;
      return [node, nftables.flatMap(({ set }) => set?.elem ?? [])] as const;
    });
    return new Map(await Promise.all(sets));
  }
}
