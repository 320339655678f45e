/**
 * Reads the effect of each operation for the quick pass: the numbers of the values that it needs,
 * leaves and forbids.
 *
 * Histories repeat the same reads and writes, so a direct-mapped cache saves most calls of the
 * model.
 *
 * The quick pass (`quick.ts`) looks for an order without backtracking. `read` stores its result in
 * the reader's own fields, so that it allocates nothing. `input` and `output` are the numbers of
 * values in the history, and are negative for lists and missing values.
 */
import { typeNumbers } from '../../../src/core/history/entry-columns.ts';
import type { EntryColumns } from '../../../src/core/history/entry.ts';
import { noValue } from '../../../src/core/history/lists.ts';
import { operationAt } from '../../../src/core/history/operation.ts';
import { type Numbering, internedNumberOf } from '../../../src/core/data/numbering.ts';
import type { Model } from '../model.ts';
import { modelCallOf } from '../problem.ts';

export interface EffectReader {
  /** The numbers of the effect that was read last; -1 for none. */
  needs: number;
  leaves: number;
  forbids: number;
  /** False if the operation constrains nothing. */
  isEvent: boolean;
  /** Reads the operation with entries at these positions; false if it has no declared effect. */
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
  // A short history would spend more time on clearing a large cache than on its operations.
  const slotBits = Math.min(slotBitsMax, Math.ceil(Math.log2(entries.length + 2)));
  const cache = new Int32Array(2 ** slotBits * slotLength).fill(noValue);
  const readFromModel = (invoked: number, completed: number): boolean => {
    const call = modelCallOf(model, operationAt(entries, invoked, completed), failedIsEvidence);
    reader.needs = reader.leaves = reader.forbids = -1;
    reader.isEvent = call !== undefined;
    if (call === undefined) return true;
    const effect = model.effect!(call);
    if (effect === undefined) return false;
    if ('needs' in effect) reader.needs = internedNumberOf(values, effect.needs);
    if ('forbids' in effect) reader.forbids = internedNumberOf(values, effect.forbids);
    if ('leaves' in effect && model.readOnly?.(call) !== true)
      reader.leaves = internedNumberOf(values, effect.leaves);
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
      // These cannot be cached: equal lists have different numbers, a custom model may look at any
      // field, and a refusal depends on its error.
      if (input < 0 || output < 0 || outcome === typeNumbers.fail || model.isOwn === true)
        return readFromModel(invoked, completed);
      // One number for the function and the outcome, of which there are fewer than four.
      const kind = 4 * f[invoked]! + outcome;
      const slot = slotLength * (hashOf(input, output, kind) >>> (32 - slotBits));
      // A slot is the key (input, output, kind), and then needs, leaves, forbids and isEvent.
      if (cache[slot] === input && cache[slot + 1] === output && cache[slot + 2] === kind) {
        reader.needs = cache[slot + 3]!;
        reader.leaves = cache[slot + 4]!;
        reader.forbids = cache[slot + 5]!;
        reader.isEvent = cache[slot + 6] === 1;
        return true;
      }
      if (!readFromModel(invoked, completed)) return false;
      cache[slot] = input;
      cache[slot + 1] = output;
      cache[slot + 2] = kind;
      cache[slot + 3] = reader.needs;
      cache[slot + 4] = reader.leaves;
      cache[slot + 5] = reader.forbids;
      cache[slot + 6] = reader.isEvent ? 1 : 0;
      return true;
    },
  };
  return reader;
}

const slotBitsMax = 14;
const slotLength = 8;

/** A multiplicative hash. Use its upper bits, which depend on all input bits. */
const hashOf = (input: number, output: number, kind: number): number =>
  Math.imul(Math.imul(input, 31) + output + Math.imul(kind, 7919), 0x9e3779b1);
