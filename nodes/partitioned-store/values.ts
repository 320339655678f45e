/** The versioned values of the keys that a node owns, and how transactions read and change them. */
import type { ReplicatedState } from '../patterns/low-water-mark/replicated-state.ts';
import type { Resource } from '../patterns/two-phase-commit/participant.ts';
import type { Versioning, TimedVersions } from '../patterns/versioned-value/versioned-value.ts';
import type { KeyVersion, TimedValue } from './messages.ts';
import { valueAfter, type TransactionStep, type Stored } from './steps.ts';

/** The keys' values after the transaction is committed. */
export type WriteSet = readonly (readonly [key: string, value: Stored])[];

export interface VersionedStore
  extends
    Resource<readonly TransactionStep[], readonly TimedValue[], WriteSet>,
    ReplicatedState<Saved> {
  /** The state of the key at this time. */
  at(key: string, time: number): TimedValue;
  /** Applies the changes of a transaction that was committed at this time. */
  install(change: WriteSet, time: number): void;
  /** All versions of the matching keys, oldest first for each key. */
  versionsOf(matches: (key: string) => boolean): readonly KeyVersion[];
  /** Replaces all versions of these keys. */
  replace(versions: readonly KeyVersion[]): void;
  discard(matches: (key: string) => boolean): void;
  /** All matching keys that were ever written, in order. */
  keys(matches: (key: string) => boolean): readonly string[];
}

type Saved = readonly (readonly [string, TimedVersions<Stored>])[];

const unwritten: TimedValue = { value: null, time: 0 };

/** `history` is how far back reads may go, in the clock's unit. Older versions are dropped. */
export function versionedStore(versioning: Versioning, history: number): VersionedStore {
  const versionsByKey = new Map<string, TimedVersions<Stored>>();
  const at = (key: string, time: number): TimedValue =>
    versioning.at(versionsByKey.get(key) ?? [], time) ?? unwritten;
  return {
    at,
    keysOf: (steps) => [...new Set(steps.map(([, key]) => key))],
    // Runs the steps on the newest values without storing anything. Returns the state that each
    // step saw, and the writes to install at commit.
    evaluate(steps) {
      const changed = new Map<string, Stored>();
      const result = steps.map((step) => {
        const [, key] = step;
        const before = at(key, Infinity);
        const value = changed.has(key) ? changed.get(key)! : before.value;
        const after = valueAfter(step, value);
        // A write counts even if it writes the same value; other steps only if they change it.
        if (after !== value || step[0] === 'w') changed.set(key, after);
        return { value, time: before.time };
      });
      return { result, change: [...changed] };
    },
    install(change, time) {
      for (const [key, value] of change)
        versionsByKey.set(
          key,
          versioning.add(versionsByKey.get(key) ?? [], { time, value }, time - history),
        );
    },
    versionsOf: (matches) =>
      [...versionsByKey]
        .filter(([key]) => matches(key))
        .flatMap(([key, versions]) => versions.map((version) => [key, version] as const)),
    replace(versions) {
      for (const [key, keyVersions] of Map.groupBy(versions, ([versionKey]) => versionKey))
        versionsByKey.set(
          key,
          keyVersions.map(([, version]) => version),
        );
    },
    discard(matches) {
      for (const key of [...versionsByKey.keys()].filter(matches)) versionsByKey.delete(key);
    },
    keys: (matches) => [...versionsByKey.keys()].filter(matches).toSorted(),
    save: () => [...versionsByKey],
    load(saved) {
      for (const [key, versions] of saved) versionsByKey.set(key, versions);
    },
  };
}
