/**
 * Finds pairs of etcd responses that contradict each other, whatever the failed requests did. Most
 * violations are of this kind, and a search would try every choice of failed requests before it
 * gave up.
 *
 * Each change of etcd's keys takes the next revision. A row is a key with its value and the
 * revision that last `modified` it. Requests are numbered, and those below `required` have a
 * response. In `events`, an operation's number stands for its call, and `~number` for its return.
 */
import { addTo } from '../../claims/groups.ts';
import { type EtcdCall, keysOnlyValue, type EtcdRow } from '../models/etcd-calls.ts';
import { isInRange, stepsTaken } from '../models/etcd.ts';
import type { Problem } from '../problem.ts';
import { certainlyWrites } from './sightings.ts';

/** `blocked` is the request whose response cannot be explained, given that of `other`. */
export type Contradiction = {
  readonly blocked: number;
  /** The return of `blocked`. */
  readonly event: number;
} &
  /** `blocked` began after `other` had returned a later revision, or both made the same one. */
  (
    | { readonly kind: 'went-back' | 'twice'; readonly other: number }
    /** `other` made the last change of the key before the read, or the revision that it names. */
    | {
        readonly kind: 'row';
        readonly other: number;
        readonly key: string;
        readonly read?: EtcdRow;
      }
  );

export const contradictionIn = (problem: Problem): Contradiction | undefined =>
  revisionContradiction(problem) ?? rowContradiction(problem);

/** Checks that revisions never go back in real time, and that no two writes make the same one. */
function revisionContradiction({
  events,
  required,
  calls: all,
}: Problem): Contradiction | undefined {
  const calls = all as readonly EtcdCall[];
  /** By request: the one with the highest revision that had returned when it began, or -1. */
  const newestBefore = new Int32Array(required);
  const writerOf = new Map<number, number>();
  let newest = -1;
  const revisionOf = (number: number): number => calls[number]?.revision ?? -Infinity;
  for (const [event, signed] of events.entries()) {
    if (signed >= 0) {
      if (signed < required) newestBefore[signed] = newest;
      continue;
    }
    const blocked = ~signed;
    const { revision } = calls[blocked]!;
    if (revision === undefined) continue;
    const isWrite = certainlyWrites(calls[blocked]!);
    if (isWrite && writerOf.has(revision))
      return { kind: 'twice', blocked, other: writerOf.get(revision)!, event };
    // A write makes a new revision, so the store was at the one before when it took effect.
    if (revision - Number(isWrite) < revisionOf(newestBefore[blocked]!))
      return { kind: 'went-back', blocked, other: newestBefore[blocked]!, event };
    if (isWrite) writerOf.set(revision, blocked);
    if (revision > revisionOf(newest)) newest = blocked;
  }
  return undefined;
}

/** The last change of a key that has a response; `value` is undefined after a deletion. */
interface Change {
  readonly number: number;
  readonly revision: number;
  readonly value: string | undefined;
}

/**
 * Replays the revisions in order, and compares each read with the last known change of its keys.
 */
function rowContradiction({ events, required, calls: all }: Problem): Contradiction | undefined {
  const calls = all as readonly EtcdCall[];
  const byRevision = new Map<number, number[]>();
  for (const [number, { revision }] of calls.slice(0, required).entries())
    if (revision !== undefined) addTo(byRevision, revision, number);
  const changes = new Map<string, Change>();
  const writerOf = new Map<number, number>();
  /** The latest revision that a request without a response, or a revocation, may have made. */
  let uncertain = 0;
  for (const [revision, numbers] of [...byRevision].toSorted(([a], [b]) => a - b)) {
    const writer = numbers.find((number) => certainlyWrites(calls[number]!));
    // If no response shows the write that made this revision, or the previous one, any key may have
    // changed there unobserved.
    if (writer === undefined) uncertain = revision;
    else {
      if (!writerOf.has(revision - 1)) uncertain = revision - 1;
      writerOf.set(revision, writer);
      recordChanges(changes, calls[writer]!, writer);
    }
    for (const blocked of numbers) {
      const wrong = wrongRow(calls[blocked]!, { changes, writerOf, uncertain });
      if (wrong !== undefined)
        return { kind: 'row', blocked, event: events.indexOf(~blocked), ...wrong };
    }
  }
  return undefined;
}

function recordChanges(changes: Map<string, Change>, call: EtcdCall, number: number): void {
  for (const [i, step] of stepsTaken(call).entries()) {
    const value = step.kind === 'put' ? step.value : undefined;
    if (step.kind === 'put' || (step.kind === 'delete' && (call.results?.[i]?.count ?? 0) > 0))
      changes.set(step.key, { number, revision: call.revision!, value });
  }
}

interface KnownChanges {
  readonly changes: ReadonlyMap<string, Change>;
  readonly writerOf: ReadonlyMap<number, number>;
  readonly uncertain: number;
}

/** Finds a row that a range read must not contain, or one that it lacks although it must exist. */
function wrongRow(call: EtcdCall, { changes, writerOf, uncertain }: KnownChanges) {
  const [range] = call.onSuccess;
  const rows = call.results?.[0]?.rows;
  if (call.f !== 'range' || range?.kind !== 'range' || rows === undefined) return undefined;
  for (const read of rows) {
    const { key, value, modified } = read;
    const last = changes.get(key);
    // The row is newer than the key's last known change. That is wrong if the writer of the row's
    // revision is known, because that writer did not change this key. Otherwise the row must be
    // exactly the last change: not older, not deleted, and with its value.
    if (last === undefined || last.revision < modified) {
      if (writerOf.has(modified)) return { other: writerOf.get(modified)!, key, read };
    } else if (
      last.revision > modified ||
      last.value === undefined ||
      (range.keysOnly ? keysOnlyValue : last.value) !== value
    )
      return { other: last.number, key, read };
  }
  // Now the missing rows. A read with a limit may leave some out, and a key that last changed at or
  // before `uncertain` may have been deleted unobserved.
  if (range.limit > 0) return undefined;
  const keys = new Set(rows.map(({ key }) => key));
  for (const key of range.end === '' ? [range.key] : changes.keys()) {
    const last = changes.get(key);
    if (
      last?.value !== undefined &&
      last.revision > uncertain &&
      !keys.has(key) &&
      isInRange(key, range)
    )
      return { other: last.number, key };
  }
  return undefined;
}
