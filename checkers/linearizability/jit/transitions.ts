/**
 * A cache of steps: from a state and a class of calls to a state or none. It is a hash table,
 * because a matrix of states and classes would need too much memory for histories with many
 * different calls.
 *
 * States and classes are numbers. A class, called `group` here, is a set of calls that have the
 * same effect in every state.
 */
import { scramble } from '../operation-set.ts';

export interface Transitions {
  /** The cached state; `untried` if there is none. */
  get(state: number, group: number): number;
  /** Caches a step, which must not be cached yet. */
  note(state: number, group: number, after: number): void;
  bytes(): number;
}

/** Differs from every state, and from -1, an illegal step. */
export const untried = -2;

/** An entry: the state, the class, the state after. */
const width = 3;
const vacant = -1;

export function transitions(): Transitions {
  let slots = new Int32Array(width * 64).fill(vacant);
  let count = 0;

  /** The offset of the entry, or of the vacant one where it belongs, by linear probing. */
  function offsetOf(state: number, group: number): number {
    const mask = slots.length / width - 1;
    let slot = (scramble(state) + Math.imul(group, 0x9e3779b1)) & mask;
    for (;;) {
      const offset = slot * width;
      if (slots[offset] === vacant || (slots[offset] === state && slots[offset + 1] === group))
        return offset;
      slot = (slot + 1) & mask;
    }
  }

  function write(state: number, group: number, after: number): void {
    const offset = offsetOf(state, group);
    slots[offset] = state;
    slots[offset + 1] = group;
    slots[offset + 2] = after;
  }

  function grow(): void {
    const old = slots;
    slots = new Int32Array(2 * old.length).fill(vacant);
    for (let offset = 0; offset < old.length; offset += width)
      if (old[offset] !== vacant) write(old[offset]!, old[offset + 1]!, old[offset + 2]!);
  }

  return {
    get(state, group) {
      const offset = offsetOf(state, group);
      return slots[offset] === vacant ? untried : slots[offset + 2]!;
    },
    note(state, group, after) {
      write(state, group, after);
      if (++count * 2 > slots.length / width) grow();
    },
    // 4 bytes an element, three times over: while it grows, a copy of twice the size exists too.
    bytes: () => 12 * slots.length,
  };
}
