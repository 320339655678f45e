/**
 * Reads what operations need and leave, as numbers of values.
 *
 * A model is asked about each kind of operation only once in a while: histories repeat the same
 * reads and writes, and the last answers are kept.
 */
import { typeNumbers } from '../../../src/core/history/entry-columns.ts';
import type { EntryColumns } from '../../../src/core/history/entry.ts';
import { noValue } from '../../../src/core/history/lists.ts';
import { operationAt } from '../../../src/core/history/operation.ts';
import { type Numbering, numberOf } from '../../../src/core/data/numbering.ts';
import type { Model } from '../model.ts';
import { meaningOf } from '../problem.ts';

export interface EffectReader {
  /** The numbers of the effect that was read last; -1 for none. */
  needs: number;
  leaves: number;
  forbids: number;
  /** False if the operation constrains nothing. */
  isEvent: boolean;
  /** Reads the operation with entries at these places; false if it has no effect to go by. */
  read(invoked: number, completed: number): boolean;
}

/** `values` numbers the states. Throws the errors of the model. */
export function effectReader(
  entries: EntryColumns,
  model: Model,
  values: Numbering<unknown>,
  failedIsEvidence: boolean,
): EffectReader {
  const { type, f, value } = entries;
  const known = new Int32Array(2 ** slotBits * slotLength).fill(noValue);
  const ask = (invoked: number, completed: number): boolean => {
    const call = meaningOf(model, operationAt(entries, invoked, completed), failedIsEvidence);
    reader.needs = reader.leaves = reader.forbids = -1;
    reader.isEvent = call !== undefined;
    if (call === undefined) return true;
    const effect = model.effect!(call);
    if (effect === undefined) return false;
    if ('needs' in effect) reader.needs = numberOf(values, effect.needs);
    if ('forbids' in effect) reader.forbids = numberOf(values, effect.forbids);
    if ('leaves' in effect && model.readOnly?.(call) !== true)
      reader.leaves = numberOf(values, effect.leaves);
    return true;
  };
  const reader: EffectReader = {
    needs: -1,
    leaves: -1,
    forbids: -1,
    isEvent: false,
    read(invoked, completed) {
      const outcome = completed < 0 ? typeNumbers.info : type[completed]!;
      const input = value[invoked]!;
      const output = outcome === typeNumbers.ok ? value[completed]! : 0;
      // Lists are numbered anew each time. A user's model may look at anything, a refusal at its
      // error.
      if (input < 0 || output < 0 || outcome === typeNumbers.fail || model.isOwn === true)
        return ask(invoked, completed);
      const kind = 4 * f[invoked]! + outcome;
      const slot = slotLength * slotOf(input, output, kind);
      if (known[slot] === input && known[slot + 1] === output && known[slot + 2] === kind) {
        reader.needs = known[slot + 3]!;
        reader.leaves = known[slot + 4]!;
        reader.forbids = known[slot + 5]!;
        reader.isEvent = known[slot + 6] === 1;
        return true;
      }
      if (!ask(invoked, completed)) return false;
      known[slot] = input;
      known[slot + 1] = output;
      known[slot + 2] = kind;
      known[slot + 3] = reader.needs;
      known[slot + 4] = reader.leaves;
      known[slot + 5] = reader.forbids;
      known[slot + 6] = reader.isEvent ? 1 : 0;
      return true;
    },
  };
  return reader;
}

const slotBits = 14;
const slotLength = 8;

/** The upper bits of a product depend on all bits of its factors. */
const slotOf = (input: number, output: number, kind: number): number =>
  Math.imul(Math.imul(input, 31) + output + Math.imul(kind, 7919), 0x9e3779b1) >>> (32 - slotBits);
