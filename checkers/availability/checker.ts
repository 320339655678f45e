/**
 * The availability checker: did the system work enough for the other verdicts to mean something,
 * and did it work again after healing?
 *
 * It does not check single operations. The verdict is `invalid (liveness)` when clients did not
 * recover, were not served although the faults allowed it, a key stayed unusable, or the cluster
 * did not settle in time. It is `unknown (vacuous)` when too little succeeded, or when no fault was
 * active while an operation was open, because any system survives a fault that has no effect.
 */
import { usageError } from '../../src/core/errors.ts';
import type { CheckInput } from '../../src/core/seams/checker.ts';
import { actionMarks } from '../../src/core/model/action-marks.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { marksIn } from '../../src/core/history/entry-columns.ts';
import { eachOperation } from '../../src/core/history/operation.ts';
import { grouped } from '../../src/core/text/numbers.ts';
import {
  type CheckResult,
  combine,
  type Finding,
  unknown,
  valid,
} from '../../src/core/findings/verdict.ts';
import { share } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { blockedCallNotes } from './blocked-calls.ts';
import { brokenRequestNotes } from './broken-requests.ts';
import { countOutcomes, type OperationCounts, mostOften, type OutcomeCounts } from './counts.ts';
import { failedFinalReads } from './failed-final-reads.ts';
import { failoverNotes } from './failover.ts';
import { faultCoverage, type FaultCoverage } from './fault-coverage.ts';
import { hungCallNotes } from './hung-calls.ts';
import { idleNotes } from './idle-nemeses.ts';
import { keptConnection } from './kept-connection.ts';
import { livenessOf } from './liveness.ts';
import { missedDatagramNotes } from './missed-datagrams.ts';
import { longOutage } from './long-outage.ts';
import { newOutages } from './new-outages.ts';
import { outagesIn } from './outages.ts';
import { type ProgressLimits, progressLimitsFrom } from './progress-limits.ts';
import { recoveryOf } from './recovery.ts';
import { retryStormNotes, retryStormsIn } from './retry-storms.ts';
import { settlementOf } from './settlement.ts';
import { shortTimeoutIn } from './short-timeout.ts';
import { stallsIn } from './stalls.ts';
import { keysNotRead, stuckKeysIn } from './stuck-keys.ts';
import { tooFewSuccesses } from './too-few-successes.ts';
import { readOnlySinceFaults, vacuityOf } from './vacuity.ts';
import { stepSpans } from '../../src/core/history/sweep-spans.ts';

export const availability: NamedChecker = {
  name: 'availability',
  description:
    'enough operations succeeded, some ran during faults, and clients recovered after healing',
  spec: { checker: 'availability' },
  check: (input) => checkAvailability(input),
};

/** A run passes the option `progress`, which a history alone does not have. */
export function availabilityFrom({ progress, ...others }: CheckerOptions): NamedChecker {
  const [other] = Object.keys(others);
  if (other !== undefined)
    throw usageError(`the checker availability has no option ${other}; it takes none`);
  if (progress === undefined) return availability;
  const limits = progressLimitsFrom(progress);
  return {
    ...availability,
    spec: { checker: 'availability', options: { progress } },
    check: (input) => checkAvailability(input, limits),
  };
}

type CheckerOptions = Readonly<Record<string, unknown>>;

function checkAvailability({ history, nodes }: CheckInput, limits?: ProgressLimits): CheckResult {
  const marks = marksIn(history);
  const counts = countOutcomes(eachOperation(history));
  const faults = faultCoverage(marks, eachOperation(history));
  // A sweep injects one fault in each step. The checker `sweep` judges whether these had an
  // effect, so the rules about faults are skipped here.
  const isSweep = stepSpans(marks).length > 0;
  const recovery = recoveryOf(marks, history, nodes);
  const settlement = settlementOf(marks);
  const stalls = stallsIn(marks, history, nodes);
  const kept = keptConnection(marks, history);
  const nothingWorked = counts.all.ok === 0;
  const isWorkloadBroken = actionMarks(marks, 'workload-error').length > 0;
  // The first rule that finds the run vacuous gives the reason.
  const vacuousReason = nothingWorked
    ? `no operation ever succeeded${mostOften(counts.errors)}`
    : (vacuityOf(counts, isSweep ? undefined : faults) ??
      tooFewSuccesses(marks, history) ??
      readOnlySinceFaults(marks, history) ??
      (isSweep ? undefined : longOutage(marks, history)) ??
      (recovery.kind === 'unproven' ? recovery.summary : undefined));
  const storms = isWorkloadBroken ? [] : retryStormsIn(marks, history);
  const all = limits ? outagesIn(marks, history, nodes, limits) : [];
  const outages = newOutages(all, { recovery, stalls, storms }, marks, history);
  const liveness = livenessOf({
    // If nothing ever worked, the client is more likely at fault than the system.
    ...(nothingWorked || isWorkloadBroken ? {} : { recovery, stalls, outages, kept }),
    storms,
    isVacuous: vacuousReason !== undefined,
    shortTimeout: () => shortTimeoutIn(marks, history),
  });
  const keys = stuckKeysIn(marks, history);
  // Keys that fail in a system that hardly works add nothing to that reason.
  const keysDecide = vacuousReason === undefined || keys.verdict.verdict === 'invalid';
  const finalReads = failedFinalReads(marks, history);
  const notes = [...faultNotes(marks, history, nodes), ...idleNotes(isSweep ? [] : faults.idle)];
  const requestNotes = [...brokenRequestNotes(marks, history, nodes), ...blockedCallNotes(marks)];
  // A note if the clients were refused after healing by followers, or for lack of stock.
  const refused = recovery.kind === 'recovered' && recovery.note ? [recovery.note] : [];
  const isSettled = settlement?.verdict.verdict === 'valid';
  const problems = [
    ...liveness.problems,
    ...(keysDecide ? keys.problems : []),
    ...finalReads.problems,
    isSettled ? undefined : settlement?.summary,
    vacuousReason,
  ].filter((problem) => problem !== undefined);
  const successes = [
    ...notes.map(({ summary }) => summary),
    keys.findings.find(({ type }) => type === keysNotRead)?.summary,
    stalls?.summary,
    recovery.kind === 'not-recovered' ? undefined : recovery.summary,
    settlement?.summary,
  ];
  // If there are problems, the summary leaves out what went well.
  const parts = [...(problems.length > 0 ? problems : successes), describeOutcomes(counts.all)];
  return {
    checker: 'availability',
    verdict: combine([
      vacuousReason === undefined ? valid : unknown('vacuous'),
      liveness.verdict,
      keysDecide ? keys.verdict : valid,
      finalReads.verdict,
      settlement?.verdict ?? valid,
    ]),
    summary: parts.filter((part) => part !== undefined).join('; '),
    findings: [
      ...liveness.findings,
      ...keys.findings,
      ...finalReads.findings,
      ...(settlement?.findings ?? []),
      ...requestNotes,
      ...retryStormNotes(marks),
      ...refused,
      ...notes,
    ],
    figures: figuresOf(counts, faults),
  };
}

const faultNotes = (
  marks: readonly Entry[],
  history: CheckInput['history'],
  nodes: readonly string[],
): Finding[] => [
  ...failoverNotes(marks, nodes),
  ...hungCallNotes(marks, history, nodes),
  ...missedDatagramNotes(marks),
];

const describeOutcomes = ({ ok, fail, info }: OutcomeCounts): string =>
  `${share(ok, ok + fail + info, 'operation')} succeeded, ${grouped(fail)} failed, ${grouped(info)} are unknown`;

function figuresOf(counts: OperationCounts, faults: FaultCoverage): Record<string, number> {
  const figures: Record<string, number> = {
    operationsOk: counts.all.ok,
    operationsFail: counts.all.fail,
    operationsInfo: counts.all.info,
    processes: counts.byProcess.size,
    processesWithoutOk: [...counts.byProcess.values()].filter(({ ok }) => ok === 0).length,
    faultsPlanned: faults.planned,
    faultsInstalled: faults.installed,
    faultsMetByOperations: faults.met,
  };
  for (const [f, { ok, fail, info }] of counts.byFunction) {
    figures[`operationsOk: ${f}`] = ok;
    figures[`operationsFail: ${f}`] = fail;
    figures[`operationsInfo: ${f}`] = info;
  }
  return figures;
}
