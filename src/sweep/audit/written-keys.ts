/** Tracks the keys that clients have written, and samples those that an audit reads. */
import { isRead, operationKindOf } from '../../../checkers/availability/kinds.ts';
import { firstWriteOnceKey } from '../../../workloads/objects.ts';
import { isClient, isNemesis, type Entry, type Key } from '../../core/history/entry.ts';
import type { Random } from '../../core/random.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { interleaved } from '../planner/order.ts';

/** The most keys in a sample from each source. Any older keys fill it up. */
const sampled = { recent: 24, nearEarlierFaults: 12, inAll: 48 };
/** This many of the keys that were written last before a fault count as near it. */
const keysNearFault = 20;

export class WrittenKeys {
  readonly #workload: Pick<Workload, 'keysOf'>;
  /** The keys with an accepted write, from the least to the most recently written. */
  readonly #keys = new Set<Key>();
  readonly #nearEarlierFaults = new Set<Key>();
  #nearFaultsOfStep: Key[] = [];
  readonly #changedInStep = new Set<Key>();
  readonly #withUnknownWrite = new Set<Key>();
  readonly #kindsOfReads = new Set<string>();
  readonly #open = new Map<number, Entry>();

  constructor(workload: Pick<Workload, 'keysOf'>) {
    this.#workload = workload;
  }

  get count(): number {
    return this.#keys.size;
  }

  note(entry: Entry): void {
    const { process, type, f } = entry;
    if (isNemesis(process) && f === 'start' && type !== 'invoke')
      this.#nearFaultsOfStep.unshift(...this.#latest(keysNearFault));
    if (!isClient(process)) return;
    // A completion's value may have another shape, so the invocation names the kind and the keys.
    if (type === 'invoke') this.#open.set(process, entry);
    const invoke = this.#open.get(process)!;
    if (type !== 'invoke') this.#open.delete(process);
    const kind = operationKindOf(invoke);
    if (isRead(kind)) return void this.#kindsOfReads.add(kind);
    const keys = entry.key === undefined ? (this.#workload.keysOf?.(invoke) ?? []) : [entry.key];
    for (const key of keys) {
      this.#changedInStep.add(key);
      if (type === 'info') this.#withUnknownWrite.add(key);
      if (type !== 'ok') continue;
      this.#keys.delete(key);
      this.#keys.add(key);
    }
  }

  beginStep(): void {
    for (const key of this.#nearFaultsOfStep) this.#nearEarlierFaults.add(key);
    this.#nearFaultsOfStep = [];
    this.#changedInStep.clear();
  }

  /** The keys of the writes that have not ended. */
  get inFlight(): Key[] {
    return [...this.#open.values()]
      .filter((invoke) => !isRead(operationKindOf(invoke)))
      .flatMap((invoke) => invoke.key ?? this.#workload.keysOf?.(invoke) ?? []);
  }

  /** Whether the load itself makes reads of this kind. */
  isReadBy(kind: string): boolean {
    return this.#kindsOfReads.has(kind);
  }

  /** Whether the load has left the key, and all its writes have a known outcome. */
  isAtRest(key: Key): boolean {
    const isLeft = !this.#changedInStep.has(key) || Number(key) >= firstWriteOnceKey;
    return isLeft && !this.#withUnknownWrite.has(key);
  }

  /**
   * Damage is likeliest near a fault, also an earlier one: a kill may leave a record unsynced that
   * a later power loss takes. Recent and old keys alternate, in case the time runs out.
   */
  sample(random: Random, size = sampled.inAll): Key[] {
    const candidates = [
      ...this.#latest(1),
      ...this.#nearFaultsOfStep,
      ...this.#latest(sampled.recent),
    ];
    const recent = [...new Set(candidates)].slice(0, sampled.recent);
    const drawn = new Set([
      ...random.shuffle([...this.#nearEarlierFaults]).slice(0, sampled.nearEarlierFaults),
      ...random.shuffle([...this.#keys]),
    ]);
    const old = [...drawn.difference(new Set(recent))].slice(0, size - recent.length);
    return interleaved([recent, old]);
  }

  /** The most recently written first. */
  #latest(count: number): Key[] {
    return [...this.#keys].slice(-count).toReversed();
  }
}
