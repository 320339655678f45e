/** Follows in the history which faults are active: from their injection until healing begins. */
import { nemesesWith } from '../../core/faults/nemesis-traits.ts';
import { type Entry, isNemesis, nemesisProcess } from '../../core/history/entry.ts';

const stopsNodes = new Set<Entry['process']>(
  [...nemesesWith(({ isCrash }) => isCrash === true), 'restart'].map(nemesisProcess),
);

export class ActiveFaults {
  /** How many have begun. */
  count = 0;
  /** Called when an injection begins, and when it has ended. */
  readonly listeners = new Set<(injection: Entry) => void>();
  readonly #active = new Set<Entry['process']>();
  readonly #nodeCount: number;

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
  }

  note(entry: Entry): void {
    const { process, f, type } = entry;
    if (!isNemesis(process)) return;
    if (f !== 'start') return void this.#active.delete(process);
    if (type === 'invoke') this.count += 1;
    this.#active.add(process);
    for (const listener of this.listeners) listener(entry);
  }

  get isActive(): boolean {
    return this.#active.size > 0;
  }

  /** A lone node that replies is up, so its crash or restart explains no reply. */
  get mayAffectReplies(): boolean {
    return this.#nodeCount === 1 ? !this.#active.isSubsetOf(stopsNodes) : this.isActive;
  }
}
