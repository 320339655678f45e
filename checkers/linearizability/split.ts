/** Splits a history into independent objects, which are checked separately (P-compositionality). */
import type { Key } from '../../src/core/history/entry.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Model } from './model.ts';

export interface IndependentObject {
  /** Undefined if operations have no key. */
  readonly key: Key | undefined;
  /** In the order of their invocations. */
  readonly operations: readonly Operation[];
}

/** Splits by `key`, then by the model's partition; objects are in the order of first occurrence. */
export function splitByObject(
  operations: readonly Operation[],
  model: Pick<Model, 'partition'>,
): IndependentObject[] {
  const objects: { key: Key | undefined; operations: Operation[] }[] = [];
  const membersOf = new Map<Key | undefined, Map<Key | undefined, Operation[]>>();
  for (const operation of operations) {
    const { key } = operation;
    const part = model.partition?.(operation);
    const parts = membersOf.get(key) ?? new Map<Key | undefined, Operation[]>();
    membersOf.set(key, parts);
    const known = parts.get(part);
    if (known !== undefined) {
      known.push(operation);
      continue;
    }
    const members = [operation];
    parts.set(part, members);
    objects.push({ key: objectNameOf(key, part), operations: members });
  }
  return objects;
}

/** Names an object by its key and partition, for display only. */
export function objectNameOf(key: Key | undefined, part: Key | undefined): Key | undefined {
  if (part === undefined) return key;
  return key === undefined ? part : JSON.stringify([key, part]);
}
