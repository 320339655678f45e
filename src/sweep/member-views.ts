/**
 * Follows which members each node lists, in a workload that asks for them. A gossip protocol has
 * neither a leader nor a status, so only these lists show that it has noticed a fault, or has
 * recovered from one.
 */
import { isClient, type Entry } from '../core/history/entry.ts';
import type { NodeId } from '../core/model/ids.ts';
import type { RoleNodes } from '../core/model/topology.ts';

export class MemberViews {
  /** By role, how long the slowest reaction took; 0 if the first wait timed out. */
  readonly noticeSeconds = new Map<string, number>();
  readonly #roles: readonly RoleNodes[];
  /** Whether the latest list of a node had all nodes of its role. Undefined if it is outdated. */
  readonly #isWhole = new Map<NodeId, boolean | undefined>();

  constructor(roles: readonly RoleNodes[]) {
    this.#roles = roles;
  }

  /** The nodes that have listed their members before, but not all of them since `forget`. */
  get incomplete(): NodeId[] {
    return [...this.#isWhole].flatMap(([node, isWhole]) => (isWhole ? [] : node));
  }

  note({ process, type, node, value }: Entry): void {
    if (!isClient(process) || type !== 'ok' || !node || !Array.isArray(value)) return;
    const members = this.#roles.find(({ nodes }) => nodes.includes(node))?.nodes ?? [];
    const isWhole = members.every((member) => value.includes(member));
    this.#isWhole.set(node, isWhole);
  }

  forget(): void {
    for (const node of this.#isWhole.keys()) this.#isWhole.set(node, undefined);
  }

  lacksMember({ nodes }: RoleNodes): boolean {
    return nodes.some((node) => this.#isWhole.get(node) === false);
  }
}
