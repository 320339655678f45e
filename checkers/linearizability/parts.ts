/**
 * Splits a history into independent objects, which are checked separately, and decides the easy
 * ones on the way.
 *
 * P-compositionality: a history is linearizable if and only if that of each object is (Herlihy &
 * Wing 1990, theorem 1).
 *
 * There are two ways. `wholeParts` builds a problem, the input of a search, for every object.
 * `quickParts` packs the history into a table of integers and first tries one pass without
 * backtracking. With `failedIsEvidence`, a refused compare-and-set proves that the value was
 * different. `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import type { Key, EntryColumns } from '../../src/core/history/entry.ts';
import { type Operation, operationAt } from '../../src/core/history/operation.ts';
import { operationsIn, pairEntries } from '../../src/core/history/paired-entries.ts';
import type { Meter } from '../meter.ts';
import { illegal, type Model } from './model.ts';
import { candidateOperationsOf, modelCallOf, type Problem, problemOf } from './problem.ts';
import { operationTableOf } from './quick/make-table.ts';
import {
  endColumn,
  invokedColumn,
  completionPositionOf,
  rowLength,
  silent,
  objectSizeOf,
} from './quick/table.ts';
import { undecidedIn } from './quick/quick.ts';
import { type IsOrder, orderVerifier } from './quick/witness.ts';
import { registerGroupsOf } from './register-groups.ts';
import { splitByObject } from './split.ts';

/** One independent object of the history. */
export interface HistoryPart {
  /** Undefined if operations have no key. */
  readonly key: Key | undefined;
  readonly operations: number;
  /** How many of them must take effect. */
  readonly required: number;
  /** Computed on demand; most parts never need one. */
  problem(): Problem;
  /** All operations with its key, including failed ones. */
  recorded(): readonly Operation[];
}

export interface HistoryParts {
  readonly list: readonly HistoryPart[];
  readonly operations: number;
  readonly okCount: number;
  /** Indexes of the parts that need a search. */
  readonly undecided: readonly number[];
}

/** Treats every part as one that needs a search. Throws a `data` error for a malformed history. */
export function wholeParts(
  entries: EntryColumns,
  model: Model,
  failedIsEvidence: boolean,
  meter: Meter,
): HistoryParts {
  meter.room(bytesPerEntry * entries.length);
  const operations = operationsIn(entries);
  const okCount = operations.filter((each) => each.outcome === 'ok').length;
  const objects = okCount === 0 ? [] : splitByObject(operations, model);
  const list = objects.flatMap((object): HistoryPart[] => {
    const tick = () => meter.step();
    const candidates = candidateOperationsOf(model, object.operations, failedIsEvidence, tick);
    // The registers of a multi-register may split further into independent groups.
    const pieces = registerGroupsOf({ key: object.key, model, candidates });
    const ignored = object.operations.length - candidates.length;
    return pieces.map((piece, i) => {
      const problem = problemOf(piece.model, piece.candidates);
      return {
        key: piece.key,
        // Operations that constrain nothing are counted once.
        operations: piece.candidates.length + (i === 0 ? ignored : 0),
        required: problem.required,
        problem: () => problem,
        recorded: () => object.operations,
      };
    });
  });
  return { list, operations: operations.length, okCount, undecided: [...list.keys()] };
}

/** The estimated memory for each entry of the history, once operations and problems are built. */
const bytesPerEntry = 200;

/**
 * Decides the parts that one pass over a table can; undefined for a history that does not fit into
 * a table. Throws as `wholeParts` does.
 */
export function quickParts(
  entries: EntryColumns,
  model: Model,
  failedIsEvidence: boolean,
  meter: Meter,
): HistoryParts | undefined {
  const table = operationTableOf(entries, model, failedIsEvidence, meter);
  if (table === undefined) return undefined;
  const { rows } = table;
  // In a table, an operation's number is the offset of its row, and `at…` are the columns.
  const operationOf = (number: number): Operation =>
    operationAt(entries, rows[number + invokedColumn]!, completionPositionOf(table, number));
  const callOf = (operation: Operation) => modelCallOf(model, operation, failedIsEvidence);
  // An order from the quick pass is verified by the declared effects. A user's own model may
  // declare wrong ones, so its `step` must accept the order too.
  const byEffects = orderVerifier(table);
  const isOrder: IsOrder = model.isOwn
    ? (object, order) =>
        byEffects(object, order) &&
        isSteppable(model, order, (number) => callOf(operationOf(number)))
    : byEffects;
  const problemAt = (object: number): Problem => {
    const operations: Operation[] = [];
    for (
      let number = table.begins[object]!;
      number < table.begins[object + 1]!;
      number += rowLength
    )
      // A `silent` operation constrains nothing.
      if (rows[number + endColumn] !== silent) operations.push(operationOf(number));
    return problemOf(model, candidateOperationsOf(model, operations, failedIsEvidence));
  };
  // Reads the entries again, because the table does not keep the completions of failed operations.
  const recordedAt = (object: number): Operation[] => {
    const { invoked, completed } = pairEntries(entries);
    const operations: Operation[] = [];
    for (let number = 0; number < invoked.length; number++)
      if (table.objects[number] === object)
        operations.push(operationAt(entries, invoked[number]!, completed[number]!));
    return operations;
  };
  return {
    operations: table.count,
    okCount: table.okCount,
    list: table.keys.map((key, object) => ({
      key,
      operations: objectSizeOf(table, object),
      required: table.required[object]!,
      problem: () => problemAt(object),
      recorded: () => recordedAt(object),
    })),
    undecided: undecidedIn(table, isOrder, meter),
  };
}

/** Whether the model accepts these operations one after the other. */
function isSteppable(
  model: Model,
  order: Int32Array,
  callAt: (number: number) => unknown,
): boolean {
  let state: unknown = model.initial;
  for (const number of order) {
    state = model.step(state, callAt(number));
    if (state === illegal) return false;
  }
  return true;
}
