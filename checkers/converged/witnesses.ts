/**
 * Finds the first read of a sweep that showed damage which only later reads could prove. Where
 * reads may be stale, a missing value or a disagreement is a violation only once it has lasted, but
 * it belongs to the step in which it began. This never decides a verdict.
 */
import { type Entry, isNemesis, type Key, phaseProcess } from '../../src/core/history/entry.ts';
import { type Operation, pair } from '../../src/core/history/operation.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { isRead } from '../availability/kinds.ts';
import { areAlike } from './compare.ts';

/** Undefined unless the history is that of a sweep. */
export const witnessesIn = (entries: readonly Entry[]): Witnesses | undefined =>
  entries.some(({ process, f }) => process === phaseProcess && f === 'sweep-step')
    ? new Witnesses(entries)
    : undefined;

/** Its results are the history indexes of invocations. */
export class Witnesses {
  readonly #entries: readonly Entry[];
  #byKey: Map<Key | undefined, Operation[]> | undefined;

  constructor(entries: readonly Entry[]) {
    this.#entries = entries;
  }

  /**
   * The first read that lacked the effect of the write for good, at a node that had acknowledged or
   * shown it. Any other node may just not have received it yet.
   */
  ofUndoneWrite(write: Operation, hasEffect: (read: Operation) => boolean): number | undefined {
    const witnesses = this.#readsByNode(write.key, Infinity).flatMap((reads) => {
      const later = reads.filter(
        ({ invokeIndex }) => invokeIndex > (write.completeIndex ?? Infinity),
      );
      const lastWithEffect = later.findLastIndex(hasEffect);
      const hadEffect = lastWithEffect >= 0 || this.#nodeOf(reads[0]!) === this.#nodeOf(write);
      return hadEffect ? (later[lastWithEffect + 1]?.invokeIndex ?? []) : [];
    });
    return earliestOf(witnesses);
  }

  /**
   * The read by which two nodes had returned the different results that they still had at the index
   * `until`. A disagreement before the first fault may be ordinary lag, and does not count.
   */
  ofDisagreement(keys: readonly (Key | undefined)[], until: number): number | undefined {
    const firstFault = this.#entries.find(({ process, f }) => isNemesis(process) && f === 'start');
    const witnesses = keys.flatMap((key) => {
      const lasting = this.#readsByNode(key, until)
        .flatMap((reads) => sinceLastChange(reads))
        .toSorted((a, b) => a.invokeIndex - b.invokeIndex);
      const differing = lasting.findIndex(({ output }) => !areAlike([output, lasting[0]!.output]));
      return differing < 0 ? [] : lasting.slice(differing).map(({ invokeIndex }) => invokeIndex);
    });
    return earliestOf(witnesses.filter((index) => index > (firstFault?.index ?? -1)));
  }

  /** The last operation before the index `until` that may have changed the key. */
  lastWriteTo(key: Key | undefined, until: number): number | undefined {
    return this.#operationsOn(key).findLast(
      ({ f, outcome, invokeIndex }) => !isRead(f) && outcome !== 'fail' && invokeIndex < until,
    )?.invokeIndex;
  }

  #readsByNode(key: Key | undefined, until: number): Operation[][] {
    const reads = this.#operationsOn(key).filter(
      ({ f, outcome, invokeIndex }) => isRead(f) && outcome === 'ok' && invokeIndex <= until,
    );
    return [...Map.groupBy(reads, (read) => this.#nodeOf(read)).values()];
  }

  #operationsOn(key: Key | undefined): readonly Operation[] {
    this.#byKey ??= Map.groupBy(pair(this.#entries).operations, (operation) => operation.key);
    return this.#byKey.get(key) ?? [];
  }

  #nodeOf({ invokeIndex, completeIndex }: Operation): NodeId | undefined {
    return this.#entries[completeIndex ?? invokeIndex]?.node;
  }
}

function sinceLastChange(reads: readonly Operation[]): readonly Operation[] {
  const last = reads.at(-1)!.output;
  return reads.slice(reads.findLastIndex(({ output }) => !areAlike([output, last])) + 1);
}

const earliestOf = (indexes: readonly number[]): number | undefined =>
  indexes.length === 0 ? undefined : indexes.reduce((a, b) => Math.min(a, b));
