/**
 * Judges recovery in runs whose clients retry every kind of operation, such as reads and writes,
 * after healing (see `recovery-progress.ts`). A refusal is an error that a working system chose to
 * return. The baseline is what the system did before the faults.
 *
 * A client that got no response for a kind has not recovered. Neither has a system that refuses a
 * kind for every client with a new error, such as `read-only`. Other refusals prove nothing either
 * way. A refusal that also occurred before the faults may be chance or may hide an outage. A new
 * one may be correct under the workload's business rules, which `sold-out.ts` decides.
 */
import { type Entry, isClient } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import { isAbandoned, isMisdirected, isRefusal, isUnclassifiedError } from './error-classes.ts';
import { RecoveryBaseline } from './baseline.ts';
import { countErrors, mostOften } from './counts.ts';
import { isRead, operationKindOf } from './kinds.ts';
import { lastFailures } from './last-failures.ts';
import { fieldOf, wholeNumberIn } from './marks.ts';
import type { Recovery, RecoveryPhase } from './recovery-phase.ts';
import { RecoveryProgress } from './recovery-progress.ts';
import { isSoldOut } from './sold-out.ts';

/** `clientNodes` are the nodes that serve clients. */
export function recoveryByKind(
  phase: RecoveryPhase,
  history: HistoryEntries,
  clientNodes: readonly string[],
): Recovery {
  const { begin, threads, within, tried } = phase;
  const baseline = new RecoveryBaseline();
  for (const entry of eachEntry(history, 0, begin.index)) baseline.note(entry);
  if (!baseline.hasAnyWorked) return { kind: 'unproven', summary: nothingWorkedUnderLoad };
  const progress = new RecoveryProgress(baseline, threads);
  // Set for a workload whose business rules may refuse an operation for good, as when sold out.
  const refusalsMayLast = fieldOf(begin, 'refusalsMayLast') === true;
  for (const entry of refusalsMayLast ? withoutStrayLosses(phase) : tried) progress.note(entry);
  const isOutage = (failure: Entry, thread: number): boolean => {
    if (!progress.gotResponse(thread)) return true;
    if (baseline.isNormalFailure(failure) && !isMisdirected(failure)) return false;
    if (!isRefusal(failure)) return true;
    // A new refusal is an outage only if no client gets through and no business rule explains it.
    return !refusalsMayLast && !progress.hasSucceeded(operationKindOf(failure));
  };
  // Step 1: a client with an outage has not recovered.
  const failures = Array.from({ length: threads }, (_, thread) => progress.failuresOf(thread));
  const outages = new Map(
    failures.flatMap((ofThread, thread) => {
      const outage = ofThread.find((failure) => isOutage(failure, thread));
      return outage === undefined ? [] : [[thread, outage] as const];
    }),
  );
  const isAtFollower = (entry: Entry): boolean => baseline.isFollowerRefusal(entry);
  if (outages.size > 0 && outages.values().every(isAtFollower)) {
    const unused = clientNodes.filter((node) => !tried.some((entry) => entry.node === node));
    const summary = `no client tried ${unused.join(' or ')} after healing, and the other nodes did not lead: ${notLeaderHint}`;
    if (unused.length > 0 && unused.length < clientNodes.length)
      return { kind: 'unproven', summary };
  }
  // A follower whose refusal says only `HTTP 503` looks like a node that never worked.
  const mayBeAtFollower = (failure: Entry): boolean =>
    isUnclassifiedError(failure) &&
    baseline.isNormalFailure(failure) &&
    baseline.hadOneServer(operationKindOf(failure)) &&
    progress.hasSucceeded(operationKindOf(failure));
  if (outages.size > 0 && outages.values().every(mayBeAtFollower))
    return {
      kind: 'unproven',
      summary: `only one node served clients, even without faults: ${lastFailures(outages, phase.failedAt)}; if followers refuse them, ${notLeaderHint}`,
    };
  if (outages.size > 0)
    return {
      kind: 'not-recovered',
      finding: notRecovered(phase, outages, progress),
      failures: [...outages.values()],
      wasSaturated: outages.values().every(isAbandoned) && servedSingleClients(phase, baseline),
    };
  // Step 2: a kind of write that has failed ever since the first fault must have been retried.
  const triedKinds = new Set(tried.map(operationKindOf));
  const untried = baseline.lostKinds.filter((kind) => !triedKinds.has(kind) && !isRead(kind));
  if (untried.length > 0)
    return {
      kind: 'unproven',
      summary: `no ${untried.join(' or ')} succeeded since the first fault began, and none was tried after healing: add it to the workload's \`trial\``,
    };
  // Step 3: all remaining failures are refusals. They leave recovery unproven, unless the load used
  // up the service's data.
  const refusals = failures.flat();
  const atFollower = tried.find(isAtFollower);
  if (refusals.length === 0 && atFollower !== undefined)
    return {
      kind: 'recovered',
      summary: `the leader's clients recovered${within} after healing`,
      note: stayedAtFollowers(atFollower, tried),
    };
  if (refusals.length === 0)
    return {
      kind: 'recovered',
      summary: `all ${clientsIn(phase)} clients recovered${within} after healing`,
    };
  const refusedClients = failures.filter((ofThread) => ofThread.length > 0).length;
  const problem = `${refusedClients} of ${clientsIn(phase)} clients had every ${kindsIn(refusals, 'and')} refused after healing${mostOften(countErrors(refusals))}`;
  if (refusalsMayLast && isSoldOut(refusals, history)) {
    const summary = `${problem}; that began without a fault, as when stock runs out`;
    const entries = invocationsOf(refusals, tried).slice(0, entriesMax);
    return {
      kind: 'recovered',
      summary,
      note: { type: 'sold-out', kind: 'note', summary, entries },
    };
  }
  const advice = refusalsMayLast ? ' (if the load used up its data, seed more)' : '';
  return {
    kind: 'unproven',
    summary: `${problem}, so it is unknown whether the system recovered${advice}`,
  };
}

const notLeaderHint = "throw new SessionError('not-leader'), so that a client tries the next node";

const stayedAtFollowers = (refusal: Entry, tried: readonly Entry[]): Finding => ({
  type: 'clients-stay-at-followers',
  ...gradeOf({ harm: 'none' }),
  summary: `followers refuse clients with ${refusal.error}, even without faults: ${notLeaderHint}`,
  entries: invocationsOf([refusal], tried),
});

/**
 * Returns the phase's entries without the first `strayLossesMax` timeouts or lost connections that
 * follow each refusal. A refused client keeps trying until the time limit, and on an unreliable
 * network its last attempts may be lost. That is not an outage.
 */
function withoutStrayLosses({ tried, threads }: RecoveryPhase): readonly Entry[] {
  // By thread and kind: how many more lost attempts are dropped.
  const excused = new Map<string, number>();
  return tried.filter((entry) => {
    if (entry.type === 'invoke') return true;
    const id = `${Number(entry.process) % threads} ${operationKindOf(entry)}`;
    const left = excused.get(id) ?? 0;
    excused.set(id, isRefusal(entry) ? strayLossesMax : left - 1);
    return left <= 0 || !isAbandoned(entry);
  });
}

const strayLossesMax = 2;

/** Whether the clients that retried one at a time, after the others had stopped, all recovered. */
function servedSingleClients(
  { threads, tried, drain }: RecoveryPhase,
  baseline: RecoveryBaseline,
): boolean {
  if (drain === undefined || drain.threads.length === 0) return false;
  const progress = new RecoveryProgress(baseline, threads);
  for (const entry of [...tried, ...drain.tried]) progress.note(entry);
  return drain.threads.every((thread) => progress.isRecovered(thread));
}

const nothingWorkedUnderLoad =
  "no operation succeeded under load; if the smoke test's operations block later ones, as a lock does, list others in the workload's `trial`";

function notRecovered(
  phase: RecoveryPhase,
  outages: ReadonlyMap<number, Entry>,
  progress: RecoveryProgress,
): Finding {
  const { within, tried, failedAt } = phase;
  const threads = clientsIn(phase);
  const failures = [...outages.values()];
  const clients = `${outages.size} of ${threads} clients`;
  const problem = outages.keys().every((thread) => progress.gotResponse(thread))
    ? `no ${kindsIn(failures, 'or')} succeeded for ${clients}`
    : `${clients} did not recover`;
  return {
    type: 'not-recovered',
    ...gradeOf({ harm: 'stall' }),
    summary: `${problem}${within} after healing: ${lastFailures(outages, failedAt)}`,
    entries: invocationsOf(failures, tried).slice(0, entriesMax),
    details: {
      threads,
      recoveredThreads: threads - outages.size,
      errors: countErrors(tried.filter(({ type }) => type === 'fail' || type === 'info')),
    },
  };
}

/** Returns the number of clients that retried. In a sweep it is one for each instance. */
const clientsIn = ({ begin, threads }: RecoveryPhase): number =>
  wholeNumberIn(begin, 'clients') ?? threads;

const kindsIn = (entries: readonly Entry[], conjunction: string): string =>
  [...new Set(entries.map(operationKindOf))].toSorted().join(` ${conjunction} `);

/** Returns the history index of the invocation of each completion. */
function invocationsOf(completions: readonly Entry[], entries: readonly Entry[]): number[] {
  const wanted = new Set(completions);
  const invokeIndexByProcess = new Map<number, number>();
  const found: number[] = [];
  for (const entry of entries) {
    if (!isClient(entry.process)) continue;
    if (entry.type === 'invoke') invokeIndexByProcess.set(entry.process, entry.index);
    else if (wanted.has(entry)) found.push(invokeIndexByProcess.get(entry.process) ?? entry.index);
  }
  return found;
}

const entriesMax = 50;
