/** Finds reasons why a run is vacuous: it proves nothing, whatever its other checks say. */
import { type Entry, isNemesis } from '../../src/core/history/entry.ts';
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { eachOperation } from '../../src/core/history/operation.ts';
import { workloadRefusals } from '../../src/core/model/workload-refusals.ts';
import { counted } from '../claims/shown.ts';
import { isRefusal } from './error-classes.ts';
import { mostOften, type OperationCounts } from './counts.ts';
import type { FaultCoverage, LeaderMissed } from './fault-coverage.ts';
import { describeIdle } from './idle-nemeses.ts';
import { isRead, operationKindOf } from './kinds.ts';

/** Returns the reason, or undefined if enough succeeded and faults had an effect. */
export function vacuityOf(
  counts: OperationCounts,
  faults: FaultCoverage | undefined,
): string | undefined {
  const [neverSucceeded] = groupsWithoutSuccess(counts);
  if (neverSucceeded !== undefined)
    return `no ${neverSucceeded.join(' or ')} succeeded${mostOften(counts.errors)}`;
  if (faults === undefined) return undefined;
  if (faults.planned === 0 && faults.nemeses.length > 0)
    return `the run ended before ${faults.nemeses.join(' or ')} planned a fault`;
  // An idle nemesis is a fault injector whose faults had no effect. If no fault at all had one,
  // report each that measured a miss. Otherwise report only those whose data folder was never
  // written to, because the server may keep its data out of their reach.
  const unproven = faults.idle.filter(({ miss }) =>
    faults.effective === 0 ? miss !== undefined : miss?.dataFolderUnused,
  );
  if (unproven.length > 0) return describeIdle(unproven);
  if (faults.planned > 0 && faults.met === 0)
    return faults.installed === 0
      ? `none of ${faults.planned} planned faults is known to have taken effect` +
          (faults.skippedWhy === undefined ? '' : ` (${faults.skippedWhy})`)
      : 'no fault was active while an operation was open';
  return faults.leaderMissed.map(describeLeaderMissed)[0];
}

/**
 * Detects a system that turns read-only at the first fault and stays so after healing, because its
 * writes were not tested under faults. Only the system's refusals count: recovery and stalls cover
 * clients that got no response, and a compare-and-set that found another value was served. A few
 * refusals can be chance.
 */
export function readOnlySinceFaults(
  marks: readonly Entry[],
  history: HistoryEntries,
): string | undefined {
  const firstFault = marks.find(({ process, f }) => isNemesis(process) && f === 'start');
  if (firstFault === undefined) return undefined;
  const functions = new Set<string>();
  let attempts = 0;
  let refusals = 0;
  for (const { f, input, outcome, error, invokeIndex } of eachOperation(history)) {
    if (invokeIndex < firstFault.index || isRead(operationKindOf({ f, value: input }))) continue;
    if (outcome === 'ok' || error === otherValue) return undefined;
    functions.add(f);
    attempts += 1;
    if (isRefusal({ type: outcome, error })) refusals += 1;
  }
  if (refusals < refusalsMin) return undefined;
  return `no ${[...functions].join(' or ')} succeeded since the first fault began, of ${attempts} attempts`;
}

/** The error of a compare-and-set whose register had a different value. */
const otherValue = workloadRefusals.otherValue;

/** `readOnlySinceFaults` needs at least this many refused writes. */
const refusalsMin = 20;

/** The reads whose results checkers judge. Others, such as `getCart`, may rightly find nothing. */
const judgedReads = new Set(['read', 'get']);

/** Returns the judged reads if none of them succeeded, and likewise the writes. */
function groupsWithoutSuccess({ byFunction }: OperationCounts) {
  const functions = [...byFunction];
  return [functions.filter(([f]) => judgedReads.has(f)), functions.filter(([f]) => !isRead(f))]
    .filter((group) => group.length > 0 && group.every(([, { ok }]) => ok === 0))
    .map((group) => group.map(([f]) => f));
}

const describeLeaderMissed = ({ nemesis, leaderUnknown }: LeaderMissed): string =>
  `the options ask for ${nemesis} of the leader, but no fault is known to have hit it` +
  (leaderUnknown === 0
    ? ''
    : `: ${counted(leaderUnknown, 'time')} no node named a leader within --status-timeout-ms`);
