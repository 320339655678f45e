/**
 * The input of an engine: the operations of one object, numbered, and the order of their calls and
 * returns.
 *
 * Required operations (they returned `ok`) come first, in the order of their calls, then optional
 * ones (which may not have happened), in the order of theirs. Optional operations have a call and
 * no return: they may take effect at any later time, or never. Operations that constrain nothing
 * are left out: failed ones, reads without a result, and unknown writes that were never read.
 */
import { DspError } from '../../src/core/errors.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import { EntryError } from '../../src/core/history/entry-error.ts';
import { type CallEffects, callEffectsOf } from './effects.ts';
import type { Model } from './model.ts';
import { twins } from './twins.ts';
import { usefulOperations } from './useful.ts';

export interface Problem {
  readonly model: Model;
  readonly size: number;
  /** By number. Computed on first use; most problems do not need them. */
  readonly operations: readonly Operation[];
  /** By number, the model's form of each operation. Also computed on first use. */
  readonly calls: readonly unknown[];
  /** How many must take effect: those with numbers below this. */
  readonly required: number;
  /** 1 for an operation that never changes a state. */
  readonly readOnly: Uint8Array;
  /** Undefined for a model without effects. */
  readonly effects: CallEffects | undefined;
  /** For an optional operation, the previous one with the same effect, if any; otherwise -1. */
  readonly twin: Int32Array;
  /** In the order of the history: an operation's number for its call, `~number` for its return. */
  readonly events: Int32Array;
}

export interface ProblemParts extends Omit<Problem, 'operations' | 'calls'> {
  readonly operations: () => readonly Operation[];
  readonly calls: () => readonly unknown[];
}

/** A problem that computes its operations and calls on first use. A spread omits those two. */
export const problemWith = (parts: ProblemParts): Problem => new LazyProblem(parts);

/** A class, because V8 stores an object literal with getters as a slow dictionary. */
class LazyProblem implements Problem {
  readonly model: Model;
  readonly size: number;
  readonly required: number;
  readonly readOnly: Uint8Array;
  readonly effects: CallEffects | undefined;
  readonly twin: Int32Array;
  readonly events: Int32Array;
  readonly #parts: ProblemParts;
  #operations: readonly Operation[] | undefined;
  #calls: readonly unknown[] | undefined;

  constructor(parts: ProblemParts) {
    this.model = parts.model;
    this.size = parts.size;
    this.required = parts.required;
    this.readOnly = parts.readOnly;
    this.effects = parts.effects;
    this.twin = parts.twin;
    this.events = parts.events;
    this.#parts = parts;
  }

  get operations(): readonly Operation[] {
    return (this.#operations ??= this.#parts.operations());
  }

  get calls(): readonly unknown[] {
    return (this.#calls ??= this.#parts.calls());
  }
}

/** An operation that may become part of a problem. */
export interface CandidateOperation {
  readonly operation: Operation;
  readonly call: unknown;
  readonly required: boolean;
  readonly readOnly: boolean;
}

/**
 * Collects the operations that constrain the order. `failedIsEvidence`: a refused compare-and-set
 * proves that the value was different; without it, a failed operation did not happen and is
 * ignored. `tick` is called for each operation.
 */
export function candidateOperationsOf(
  model: Model,
  operations: readonly Operation[],
  failedIsEvidence: boolean,
  tick = () => {},
): CandidateOperation[] {
  const candidates: CandidateOperation[] = [];
  for (const operation of operations) {
    tick();
    let call: unknown;
    try {
      call = modelCallOf(model, operation, failedIsEvidence);
    } catch (thrown) {
      throw atEntry(operation, thrown);
    }
    if (call === undefined) continue;
    const readOnly = model.readOnly?.(call) ?? false;
    candidates.push({ operation, call, required: operation.outcome !== 'info', readOnly });
  }
  return candidates;
}

/**
 * Returns the model's call for an operation, or undefined if it constrains nothing, like a read
 * without a result.
 */
export function modelCallOf(
  model: Model,
  operation: Operation,
  failedIsEvidence: boolean,
): unknown {
  const { outcome } = operation;
  if (outcome === 'fail') return failedIsEvidence ? model.refusal?.(operation) : undefined;
  const call = model.call(operation);
  if (model.ignores?.(call) === true) return undefined;
  const isReadWithoutResult = outcome === 'info' && call !== undefined && model.readOnly?.(call);
  return isReadWithoutResult === true ? undefined : call;
}

/** Adds the entry's index to a model's error. */
function atEntry(operation: Operation, thrown: unknown): unknown {
  if (!(thrown instanceof DspError)) return thrown;
  const hint = thrown.hint === undefined ? {} : { hint: thrown.hint };
  return new EntryError(operation.invokeIndex, thrown.message, {
    ...hint,
    cause: thrown,
  });
}

const callOf = (candidate: CandidateOperation): unknown => candidate.call;

/** Numbers the candidates, which are in the order of their calls, and drops useless ones. */
export function problemOf(model: Model, candidates: readonly CandidateOperation[]): Problem {
  const requiredCandidates = candidates.filter((each) => each.required);
  const required = requiredCandidates.length;
  if (required === candidates.length)
    return problemIn(model, columnsOf(model, candidates), required);
  const all = requiredCandidates.concat(candidates.filter((each) => !each.required));
  const columns = columnsOf(model, all);
  const numbers = new Int32Array(all.length);
  for (let number = 0; number < all.length; number++) numbers[number] = number;
  const useful = usefulOperations(columns.effects, numbers, required);
  if (useful.length === all.length) return problemIn(model, columns, required);
  const usefulOnly = Array.from(useful, (number) => all[number]!);
  return problemIn(model, columnsOf(model, usefulOnly), required);
}

type Columns = Pick<Problem, 'operations' | 'calls' | 'readOnly' | 'effects'>;

function columnsOf(model: Model, ordered: readonly CandidateOperation[]): Columns {
  const calls = ordered.map(callOf);
  const operations = ordered.map((each) => each.operation);
  const readOnly = new Uint8Array(ordered.length);
  for (let number = 0; number < ordered.length; number++)
    readOnly[number] = ordered[number]!.readOnly ? 1 : 0;
  return { operations, calls, readOnly, effects: callEffectsOf(model, calls, readOnly) };
}

function problemIn(
  model: Model,
  { operations, calls, readOnly, effects }: Columns,
  required: number,
): Problem {
  return problemWith({
    model,
    size: operations.length,
    required,
    readOnly,
    effects,
    twin: twins(effects, required, operations.length),
    events: eventsOf(operations, required),
    operations: () => operations,
    calls: () => calls,
  });
}

/**
 * Calls and returns in the order of their entries. That order, not the timestamp, is what the
 * recorder saw: of two entries with the same timestamp, the first came first. They are sorted as
 * numbers that combine entry and event, which is many times faster than sorting with a comparison
 * function.
 */
function eventsOf(operations: readonly Operation[], required: number): Int32Array {
  const size = operations.length;
  const length = size + required;
  const keys = new Float64Array(length);
  // A key is `entry * length + event`. An event is the operation's number for a call, and `size +
  // number` for a return.
  for (let number = 0; number < size; number++) {
    const { invokeIndex, completeIndex } = operations[number]!;
    keys[number] = invokeIndex * length + number;
    if (number < required) keys[size + number] = completeIndex! * length + size + number;
  }
  keys.sort();
  const events = new Int32Array(length);
  for (let position = 0; position < length; position++) {
    const event = keys[position]! % length;
    events[position] = event < size ? event : ~(event - size);
  }
  return events;
}

/** The operation that returns at this position of `events`. */
export const operationOfEvent = ({ operations, events }: Problem, position: number): Operation =>
  operations[~events[position]!]!;
