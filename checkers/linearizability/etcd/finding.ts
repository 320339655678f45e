/**
 * Explains why an etcd history is not linearizable, in terms of its revisions. It reports two
 * responses that contradict each other if there are any, and otherwise the furthest dead end of the
 * search.
 *
 * Each change of etcd's keys takes the next revision. A row is a key with its value and the
 * revision that last `modified` it. The blocked request is the one whose response cannot be
 * explained.
 */
import type { Finding } from '../../../src/core/findings/verdict.ts';
import { findingOfSome } from '../counterexample.ts';
import type { SearchLimits } from '../engine.ts';
import type { EtcdCall, EtcdRow } from '../models/etcd-calls.ts';
import {
  emptyStore,
  isEtcd,
  isSameRow,
  rangeIn,
  type EtcdStore,
  stepsTaken,
  storeAfter,
} from '../models/etcd.ts';
import type { Problem } from '../problem.ts';
import { type Contradiction, contradictionIn } from './contradiction.ts';
import { type DeadEnd, searchByRevisions } from './search.ts';
import { certainlyWrites } from './sightings.ts';

/** Undefined for another model, and if the limits end first. */
export function etcdFinding(
  problem: Problem,
  limits: Omit<SearchLimits, 'stepsMax'>,
): Finding | undefined {
  if (!isEtcd(problem.model)) return undefined;
  const contradiction = contradictionIn(problem);
  if (contradiction !== undefined) {
    const { blocked, other } = contradiction;
    return {
      ...findingOfSome(problem, [blocked, other]),
      summary: summaryOf(problem, contradiction),
    };
  }
  // Holds only the latest dead end that the search reports, which is the furthest.
  const deadEnds: DeadEnd[] = [];
  searchByRevisions(
    problem,
    { ...limits, stepsMax: Infinity },
    (each) => void (deadEnds[0] = each),
  );
  return deadEnds[0] && findingAt(problem, deadEnds[0]);
}

function summaryOf(problem: Problem, contradiction: Contradiction): string {
  const [blocked, other] = [contradiction.blocked, contradiction.other].map((each) =>
    describeRequest(problem, each),
  );
  if (contradiction.kind === 'row') {
    const change = problem.model.describeCall(
      { ...(problem.calls[contradiction.other] as EtcdCall), revision: undefined },
      'ok',
    );
    return `${blocked} has ${describeRow(contradiction.read)} for ${contradiction.key}, but ${other} was ${change}`;
  }
  return contradiction.kind === 'twice'
    ? `${blocked} made the same revision as ${other}`
    : `the revision went back: ${blocked} began after ${other} had returned`;
}

/**
 * Explains a dead end by the `open` request (called, but not yet ordered) with the lowest revision.
 * Either its rows differ from the store, or it needs a revision that nothing made, or it does not
 * fit for another reason.
 */
function findingAt(problem: Problem, { position, order }: DeadEnd): Finding {
  const { store, open } = position;
  const calls = problem.calls as readonly EtcdCall[];
  const revisionOf = (number: number): number => calls[number]!.revision ?? Infinity;
  const blocked = open.reduce((a, b) => (revisionOf(b) < revisionOf(a) ? b : a));
  const finding = (summary: string, revision: number): Finding => {
    const writer = writerOf(revision, calls, order);
    const others = writer === undefined ? [] : [writer];
    return { ...findingOfSome(problem, [blocked, ...others]), summary };
  };
  const difference =
    revisionOf(blocked) === store.revision ? differenceOf(calls[blocked]!, store) : undefined;
  if (difference !== undefined) {
    const { key, read, due } = difference;
    const summary = `${describeRequest(problem, blocked)} has ${describeRow(read)} for ${key}, where the requests before it leave ${describeRow(due)}`;
    return finding(summary, due?.modified ?? read!.modified);
  }
  const revisionNeeded = revisionOf(blocked) - Number(certainlyWrites(calls[blocked]!));
  const summary =
    revisionNeeded > store.revision
      ? `no request that had started explains revision ${store.revision + 1}, which ${describeRequest(problem, blocked)} needs`
      : `${describeRequest(problem, blocked)} does not fit the keys and leases of revision ${store.revision}`;
  return finding(summary, store.revision);
}

/**
 * Returns the first key of a range read that differs from the store, with the row that was `read`
 * and the one that the store has (`due`).
 */
function differenceOf(call: EtcdCall, store: EtcdStore) {
  for (const [i, step] of stepsTaken(call).entries()) {
    if (step.kind !== 'range') return undefined;
    const recorded = call.results?.[i]?.rows ?? [];
    const expected = rangeIn(store, step).rows;
    for (const { key } of [...recorded, ...expected]) {
      const [read, due] = [recorded, expected].map((rows) => rows.find((row) => row.key === key));
      if (read === undefined || !isSameRow(read, due)) return { key, read, due };
    }
  }
  return undefined;
}

/** Replays the order to find the request that made the revision. */
function writerOf(
  revision: number,
  calls: readonly EtcdCall[],
  order: readonly number[],
): number | undefined {
  let store = emptyStore;
  return order.find((number) => {
    const before = store.revision;
    store = storeAfter(store, calls[number]!)!;
    return before < revision && store.revision === revision;
  });
}

const describeRow = (row: EtcdRow | undefined): string =>
  row === undefined
    ? 'nothing'
    : `${row.value} of revision ${row.modified}${row.version === 0 ? '' : `, version ${row.version}`}`;

/** `the range of client 3 at revision 7 (operation 812)` */
function describeRequest({ operations, calls }: Problem, number: number): string {
  const { f, process, invokeIndex } = operations[number]!;
  const { revision } = calls[number] as EtcdCall;
  return `the ${f} of client ${process} at revision ${revision} (operation ${invokeIndex})`;
}
