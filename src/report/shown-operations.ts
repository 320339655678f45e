/**
 * Selects the clients' operations that a report shows: all of them up to a limit, and beyond it a
 * sample.
 *
 * The sample has every operation that a finding refers to, and every n-th of the others, half of
 * them `fail` and `info` if there are enough. Figures and charts are always computed from all
 * operations; only the timeline and the table show the sample, and a notice says so.
 */
import {
  type InvokedAndCompleted,
  type Operation,
  toOperation,
} from '../core/history/operation.ts';

export const operationsShownMax = 150_000;

/**
 * An operation with its end time: when the client got its response or gave up. Unlike `returnNs`,
 * that is also known for an `info` outcome.
 */
export interface ShownOperation extends Operation {
  /** Undefined if the history ends first. */
  readonly endNs: number | undefined;
  readonly node: string | undefined;
}

export interface ShownOperations {
  /** In the order of their invocations. */
  readonly shown: readonly ShownOperation[];
  /** The number of operations in the history, shown or not. */
  readonly count: number;
  /** The index in `shown` of the operation that a history entry belongs to. */
  readonly indexOfEntry: (entry: number) => number | undefined;
}

export const toShown = ([invoke, completion]: InvokedAndCompleted): ShownOperation => ({
  ...toOperation(invoke, completion),
  endNs: completion?.timeNs,
  // The codec does not validate this field, so it may be any JSON value.
  node: [completion?.node, invoke.node].find((node) => typeof node === 'string'),
});

/** Operations are added one by one, and at most a few times `max` are kept. */
export class OperationSample {
  readonly #referencedEntries: ReadonlySet<number>;
  readonly #max: number;
  readonly #referenced: ThinningSample;
  readonly #notOk: ThinningSample;
  readonly #ok: ThinningSample;
  #count = 0;

  /** `referenced` has the indexes of the entries that findings refer to. */
  constructor(referenced: ReadonlySet<number>, max = operationsShownMax) {
    this.#referencedEntries = referenced;
    this.#max = max;
    this.#referenced = new ThinningSample(max);
    this.#notOk = new ThinningSample(max);
    this.#ok = new ThinningSample(max);
  }

  add(operation: ShownOperation): void {
    const { invokeIndex, completeIndex, outcome } = operation;
    const isReferenced =
      this.#referencedEntries.has(invokeIndex) ||
      (completeIndex !== undefined && this.#referencedEntries.has(completeIndex));
    const group = isReferenced ? this.#referenced : outcome === 'ok' ? this.#ok : this.#notOk;
    group.add(operation);
    this.#count++;
  }

  shown(): ShownOperations {
    const referenced = this.#referenced.atMost(this.#max);
    const room = this.#max - referenced.length;
    // Failed and unknown operations get half of the room, or all that the `ok` ones leave.
    const notOk = this.#notOk.atMost(Math.max(Math.ceil(room / 2), room - this.#ok.length));
    const ok = this.#ok.atMost(room - notOk.length);
    const shown = [referenced, notOk, ok].flat().toSorted((a, b) => a.invokeIndex - b.invokeIndex);
    const indexByEntry = new Map<number, number>();
    for (const [index, { invokeIndex, completeIndex }] of shown.entries()) {
      indexByEntry.set(invokeIndex, index);
      if (completeIndex !== undefined) indexByEntry.set(completeIndex, index);
    }
    return { shown, count: this.#count, indexOfEntry: (entry) => indexByEntry.get(entry) };
  }
}

/** Keeps every n-th added item, with n growing so that at most twice `max` are kept. */
class ThinningSample {
  readonly #max: number;
  #kept: ShownOperation[] = [];
  #every = 1;
  #added = 0;

  constructor(max: number) {
    this.#max = max;
  }

  add(operation: ShownOperation): void {
    const position = this.#added++;
    if (position % this.#every !== 0) return;
    this.#kept.push(operation);
    if (this.#kept.length < 2 * this.#max) return;
    this.#kept = this.#kept.filter((_, i) => i % 2 === 0);
    this.#every *= 2;
  }

  get length(): number {
    return this.#kept.length;
  }

  /** Returns at most `max` of the kept operations, evenly spaced. */
  atMost(max: number): readonly ShownOperation[] {
    const { length } = this.#kept;
    if (length <= max) return this.#kept;
    return Array.from({ length: max }, (_, i) => this.#kept[Math.floor((i * length) / max)]!);
  }
}
