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
 * An operation with the time when the client had its answer or gave up, which `returnNs` does not
 * have for an `info`.
 */
export interface ShownOperation extends Operation {
  /** Absent if the history ends before. */
  readonly endNs: number | undefined;
  readonly node: string | undefined;
}

export interface ShownOperations {
  /** In the order of their invocations. */
  readonly shown: readonly ShownOperation[];
  /** The total number. */
  readonly count: number;
  /** The index in `shown` of the operation that a history entry belongs to. */
  readonly placeOf: (entry: number) => number | undefined;
}

export const toShown = ([invoke, completion]: InvokedAndCompleted): ShownOperation => ({
  ...toOperation(invoke, completion),
  endNs: completion?.timeNs,
  // The codec does not validate this field, so it may be any JSON value.
  node: [completion?.node, invoke.node].find((node) => typeof node === 'string'),
});

/** Operations are added one by one, and at most a few times `max` are kept. */
export class OperationSample {
  readonly #isNamed: ReadonlySet<number>;
  readonly #max: number;
  readonly #named: Thinned;
  readonly #notOk: Thinned;
  readonly #ok: Thinned;
  #count = 0;

  /** `named`: the entries that findings refer to. */
  constructor(named: ReadonlySet<number>, max = operationsShownMax) {
    this.#isNamed = named;
    this.#max = max;
    this.#named = new Thinned(max);
    this.#notOk = new Thinned(max);
    this.#ok = new Thinned(max);
  }

  add(operation: ShownOperation): void {
    const { invokeIndex, completeIndex, outcome } = operation;
    const isNamed =
      this.#isNamed.has(invokeIndex) ||
      (completeIndex !== undefined && this.#isNamed.has(completeIndex));
    const group = isNamed ? this.#named : outcome === 'ok' ? this.#ok : this.#notOk;
    group.add(operation);
    this.#count++;
  }

  shown(): ShownOperations {
    const named = this.#named.atMost(this.#max);
    const room = this.#max - named.length;
    const notOk = this.#notOk.atMost(Math.max(Math.ceil(room / 2), room - this.#ok.length));
    const ok = this.#ok.atMost(room - notOk.length);
    const shown = [named, notOk, ok].flat().toSorted((a, b) => a.invokeIndex - b.invokeIndex);
    const places = new Map<number, number>();
    for (const [place, { invokeIndex, completeIndex }] of shown.entries()) {
      places.set(invokeIndex, place);
      if (completeIndex !== undefined) places.set(completeIndex, place);
    }
    return { shown, count: this.#count, placeOf: (entry) => places.get(entry) };
  }
}

/** Keeps every n-th added item, with n growing so that at most twice `max` are kept. */
class Thinned {
  readonly #max: number;
  #kept: ShownOperation[] = [];
  #every = 1;
  #added = 0;

  constructor(max: number) {
    this.#max = max;
  }

  add(operation: ShownOperation): void {
    if (this.#added++ % this.#every !== 0) return;
    this.#kept.push(operation);
    if (this.#kept.length < 2 * this.#max) return;
    this.#kept = this.#kept.filter((_, at) => at % 2 === 0);
    this.#every *= 2;
  }

  get length(): number {
    return this.#kept.length;
  }

  /** Evenly spaced. */
  atMost(max: number): readonly ShownOperation[] {
    const { length } = this.#kept;
    if (length <= max) return this.#kept;
    return Array.from({ length: max }, (_, at) => this.#kept[Math.floor((at * length) / max)]!);
  }
}
