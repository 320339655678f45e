/**
 * Works out which writes each read saw, and which it did not see yet. An operation is a list of
 * `[r, key, value]` and `[w, key, value]`.
 */
import { addTo } from '../claims/groups.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { violation } from '../claims/findings.ts';
import { truncatedJson } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';

/** What one read of several keys saw. */
export interface Appearances {
  readonly operation: Operation;
  /** The keys whose write it saw. */
  readonly present: readonly string[];
  /** The keys that it read as null, so before their write. */
  readonly missing: readonly string[];
}

interface Access {
  readonly kind: 'r' | 'w';
  readonly key: string;
  readonly value: unknown;
}

/** Keys that were written more than once are left out, because their values are ambiguous. */
export function appearancesIn(operations: readonly Operation[]): {
  readonly reads: readonly Appearances[];
  readonly findings: readonly Finding[];
} {
  const writes = new Map<string, Written[]>();
  for (const operation of operations)
    for (const { kind, key, value } of accessesIn(operation, operation.input))
      if (kind === 'w') addTo(writes, key, { operation, value });
  const findings: Finding[] = [];
  const reads: Appearances[] = [];
  for (const operation of operations) {
    if (operation.outcome !== 'ok') continue;
    const accesses = accessesIn(operation, operation.output);
    const writtenKeys = new Set(accesses.filter(({ kind }) => kind === 'w').map(({ key }) => key));
    // The reads that can be judged: of keys written at most once, and not by this transaction.
    const seen = accesses.filter(
      ({ key }) => !writtenKeys.has(key) && isWrittenOnce(writes.get(key)),
    );
    if (seen.length === 0) continue;
    const unexplained = seen.filter(
      (each) => each.value !== null && !explains(operation, each, writes),
    );
    findings.push(...unexplained.map((each) => unwritten(operation, each)));
    const there = seen.filter((each) => each.value !== null && !unexplained.includes(each));
    const missing = seen.filter(({ value }) => value === null);
    reads.push({ operation, present: there.map(keyOf), missing: missing.map(keyOf) });
  }
  return { reads, findings };
}

interface Written {
  readonly operation: Operation;
  readonly value: unknown;
}

const keyOf = ({ key }: Access): string => key;

const mayHaveHappened = ({ operation }: Written): boolean => operation.outcome !== 'fail';

const isWrittenOnce = (writes: readonly Written[] = []): boolean =>
  writes.filter(mayHaveHappened).length <= 1;

const explains = (
  read: Operation,
  { key, value }: Access,
  writes: ReadonlyMap<string, readonly Written[]>,
): boolean =>
  (writes.get(key) ?? []).some(
    (write) =>
      mayHaveHappened(write) &&
      write.operation.invokeIndex < read.completeIndex! &&
      toJson(write.value) === toJson(value),
  );

const toJson = (value: unknown): string => JSON.stringify(value);

const unwritten = (read: Operation, { key, value }: Access): Finding =>
  violation(
    'unwritten-value',
    `${truncatedJson(value)} was read of ${key}, but had not been written`,
    [read],
  );

function accessesIn(operation: Operation, value: unknown): Access[] {
  if (!Array.isArray(value))
    throw unexpectedValueError(operation, value, 'a list of [r or w, key, value]');
  return value.map((access: unknown) => {
    const [kind, key, accessed = null] = Array.isArray(access) ? (access as unknown[]) : [];
    if ((kind !== 'r' && kind !== 'w') || key === undefined)
      throw unexpectedValueError(operation, access, '[r or w, key, value]');
    return { kind, key: typeof key === 'string' ? key : JSON.stringify(key), value: accessed };
  });
}
