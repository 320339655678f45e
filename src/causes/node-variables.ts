/**
 * Names the nodes of recorded faults by their roles, because another run elects another leader.
 * A node keeps its variable as long as the recorded leader stays the same, so that a script hits
 * one follower twice if the run did.
 */
import { fields } from '../core/data/fields.ts';
import { namesIn } from '../core/faults/fault-aim.ts';
import type { Fault } from '../core/faults/timeline.ts';
import type { ScriptBinding } from './script.ts';

const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

export class NodeVariables {
  /** The recorded node that the latest variable for a leader stands for. */
  leader: string | undefined;
  readonly #names = new Map<string, string>();
  #bindings = 0;

  /** The declaration that must precede the fault, if it needs one. No fault may be active. */
  bind({ start, evidence }: Fault): ScriptBinding[] {
    const { order, role } = fields(start.invoke.value);
    const { leader = '' } = evidence;
    const members = namesIn(order);
    const hasRoles = members.includes(leader) && members.length > 1;
    if (!hasRoles || members.length > letters.length || leader === this.leader) return [];
    this.leader = leader;
    this.#bindings += 1;
    const suffix = this.#bindings === 1 ? '' : String(this.#bindings);
    const followers = members.filter((node) => node !== leader);
    this.#names.set(leader, `leader${suffix}`);
    for (const [index, node] of followers.entries())
      this.#names.set(node, `follower${letters[index]!}${suffix}`);
    return [
      {
        leader: this.#names.get(leader)!,
        followers: followers.map((node) => this.#names.get(node)!),
        ...(typeof role === 'string' && { role }),
      },
    ];
  }

  /** The value, with variables instead of the nodes that have one. */
  substitute(value: unknown): unknown {
    if (typeof value === 'string' && this.#names.has(value))
      return { variable: this.#names.get(value) };
    if (Array.isArray(value)) return value.map((item) => this.substitute(item));
    if (typeof value !== 'object' || value === null) return value;
    return Object.fromEntries(
      Object.entries(value).map(([key, member]) => [key, this.substitute(member)]),
    );
  }
}
