/**
 * Finds the processes of all nodes again and again, at little cost: it looks at every process of
 * the host only once. Linux only.
 */
import { readdirSync } from 'node:fs';
import type { NodeId } from '../../core/ids.ts';
import { familyOf } from '../supervisor/group.ts';

export class NodeProcesses {
  readonly #leaders = new Map<number, NodeId>();
  /** The node of each process; undefined for processes of others. */
  #known = new Map<number, NodeId | undefined>();
  /** How often each process of a node was found. */
  #rounds = new Map<number, number>();

  add(node: NodeId, leader: number): void {
    for (const [pid, each] of this.#leaders) if (each === node) this.#leaders.delete(pid);
    this.#leaders.set(leader, node);
    // It may have been found before, and taken for a process of others.
    this.#known.clear();
  }

  /** The processes that run now. */
  find(): ReadonlyMap<number, NodeId> {
    const before = this.#known;
    this.#known = new Map();
    const names = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
    for (const pid of names.map(Number))
      this.#known.set(pid, before.has(pid) ? before.get(pid) : this.#nodeOf(pid, before));
    const found = new Map([...this.#known].filter((each): each is [number, NodeId] => !!each[1]));
    this.#rounds = new Map(Array.from(found.keys(), (pid) => [pid, this.roundsOf(pid) + 1]));
    return found;
  }

  /** How often the process was found. */
  roundsOf(pid: number): number {
    return this.#rounds.get(pid) ?? 0;
  }

  #nodeOf(pid: number, before: ReadonlyMap<number, NodeId | undefined>): NodeId | undefined {
    if (before.has(pid)) return before.get(pid);
    const family = familyOf(pid);
    if (family === undefined) return undefined;
    return this.#leaders.get(family.group) ?? this.#nodeOf(family.parent, before);
  }
}
