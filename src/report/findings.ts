/**
 * Converts the verdict's findings for the report. Each gets the operations and faults that it
 * refers to, nearby log lines, and its details in a drawable form. All lists are bounded, and
 * omitted items are counted.
 */
import { sentencesOf } from '../core/text/sentences.ts';
import { fields } from '../core/data/fields.ts';
import { diskSections } from './wording/disk-text.ts';
import type { Entry } from '../core/history/entry.ts';
import { timestampOrigin } from '../core/text/timestamps.ts';
import type { BackgroundFaults } from '../core/model/simulated-record.ts';
import type { Traced } from '../core/model/trace.ts';
import { type CheckResult, type Finding, isWarning } from '../core/findings/verdict.ts';
import type { VerdictFile } from '../store/verdict-file.ts';
import { counterexampleOf, drawnCounterexample } from './drawn-counterexample.ts';
import { drawnInterleaving } from './drawn-interleaving.ts';
import { drawnPeriods } from './drawn-periods.ts';
import { drawnSequence } from './drawn-sequence.ts';
import { drawnTransactions } from './drawn-transactions.ts';
import type { FindingEvidence } from './evidence-model.ts';
import { injectedMoments } from './injected-moments.ts';
import type { LogsAround } from './logs.ts';
import { markOfTraceEvent, marksOfEntry } from './marks.ts';
import { toUs } from './micros.ts';
import type { ReportFault, ReportFinding } from './model.ts';
import type { StoryMoment } from './node-model.ts';
import type { ShownOperations } from './shown-operations.ts';
import {
  type DiagramEvidence,
  spaceTimeOf,
  type SpaceTimeSources,
} from './space-time/make-space-time.ts';
import { textOfLine, textOfValue } from './text-table.ts';
import { shownTrial } from './text/exploration.ts';
import { shownDeclarations } from './text/intent-lines.ts';
import { withViolatedPattern } from './patterns.ts';

export const findingsMax = 200;
/** Only the most severe findings have a diagram, so that a report stays at a few megabytes. */
export const diagramsMax = 10;
const operationsMax = 500;
const sentencesMax = 12;
const momentsMax = 4;
const changesMax = 300;
const eventsMax = 100;
const jsonLengthMax = 4000;

export interface FindingContext {
  /** The entries of nemeses and phases. */
  readonly marks: readonly Entry[];
  readonly operations: ShownOperations;
  readonly faults: readonly ReportFault[];
  readonly originNs: number;
  /** The date of the run's origin; absent for a history file. */
  readonly startedAt?: string | undefined;
  /** Absent without recorded messages. */
  readonly spaceTime: SpaceTimeSources | undefined;
  /** What the simulator did at random, without a nemesis, such as connection resets. */
  readonly injected?: BackgroundFaults | undefined;
  readonly logs?: LogsAround | undefined;
}

type Judged = Pick<VerdictFile, 'checks' | 'findings'>;

/** The verdict's findings, in order, each with the checker that reported it. */
export function reportFindingsOf(verdict: Judged, context: FindingContext): ReportFinding[] {
  const checks = new Map(
    verdict.checks
      .map(withViolatedPattern)
      .flatMap((check) => check.findings.map((finding) => [identityOf(finding), check] as const)),
  );
  return verdict.findings
    .slice(0, findingsMax)
    .map((finding, i) =>
      toReportFinding(
        finding,
        checks.get(identityOf(finding)),
        i < diagramsMax ? context : { ...context, spaceTime: undefined, logs: undefined },
      ),
    );
}

/** Matches a finding to its copy in a check's result, which may lack the story. */
const identityOf = ({ type, summary, entries }: Finding): string =>
  JSON.stringify([type, summary, entries]);

/** Every entry that a finding refers to, including its counterexample's. */
export function referencedEntries(verdict: Judged): Set<number> {
  return new Set(verdict.findings.slice(0, findingsMax).flatMap(entriesOf));
}

const entriesOf = (finding: Finding): readonly number[] => [
  ...finding.entries,
  ...(counterexampleOf(finding)?.operations.map((operation) => operation.invokeIndex) ?? []),
];

function toReportFinding(
  finding: Finding,
  check: CheckResult | undefined,
  context: FindingContext,
): ReportFinding {
  const { checker, pattern } = check ?? {};
  const entries = entriesOf(finding);
  const operationIndexes = new Set(
    entries
      .map((entry) => context.operations.indexOfEntry(entry))
      .filter((index) => index !== undefined),
  );
  // A finding of `dsp explore` has a trial: the order of statements that failed. That is shown
  // instead of its details.
  const trial = shownTrial(finding);
  const evidence: FindingEvidence =
    checker === 'explore' ? { shape: 'none' } : evidenceOf(finding, context);
  const moments = momentsOf(finding, evidence, [...operationIndexes], context);
  const faults = context.faults.flatMap((fault, i) => (entries.includes(fault.entry) ? [i] : []));
  return {
    checker: textOfLine(checker ?? 'run', 80),
    type: textOfLine(finding.type, 120),
    kind: finding.kind,
    ...(isWarning(finding) && { warning: true }),
    ...(pattern !== undefined && { pattern: textOfLine(pattern, 80) }),
    ...(finding.step !== undefined && { step: textOfLine(finding.step, 2000) }),
    ...(finding.steps && { steps: finding.steps.map((step) => textOfLine(step)) }),
    ...(finding.cluster !== undefined && { cluster: finding.cluster }),
    summary: textOfLine(finding.summary, 2000),
    ...(finding.declarations && { declarations: shownDeclarations(finding) }),
    story: sentencesOf(finding.story ?? [])
      .slice(0, sentencesMax)
      .map((sentence) => textOfLine(sentence)),
    ...(finding.disks && {
      disks: diskSections(finding.disks, { rowsMax: changesMax, step: finding.step }),
    }),
    moments: [
      ...storyMoments(finding),
      ...injectedMoments(context.injected, moments.momentsUs.slice(0, operationsMax)),
    ],
    timestampOriginUs: timestampOrigin(finding.type, context.startedAt),
    logs: context.logs?.(moments.momentsUs) ?? [],
    operations: [...operationIndexes].slice(0, operationsMax),
    operationsLeftOut: Math.max(0, operationIndexes.size - operationsMax),
    faults,
    evidence,
    sequence: drawnSequence(finding, context.logs),
    interleaving: drawnInterleaving(finding),
    ...(trial && { trial }),
    spaceTime: context.spaceTime && spaceTimeOf(moments, context.spaceTime),
  };
}

/**
 * Extra rows for the finding's overview picture: the period of a stall, or else the moments of its
 * clues (hints at the cause).
 */
function storyMoments({ type, details, clues = [] }: Finding): StoryMoment[] {
  const { fromNs, toNs } = fields(details);
  const isStall = type === 'stall' || type === 'lasting-outage';
  if (isStall && typeof fromNs === 'number' && typeof toNs === 'number')
    return [
      { name: 'clients', text: 'no operation succeeds', startUs: toUs(fromNs), endUs: toUs(toNs) },
    ];
  const distinct = new Map(
    clues.flatMap(({ moments }) => moments).map((moment) => [JSON.stringify(moment), moment]),
  );
  return [...distinct.values()].slice(0, momentsMax).map(({ node, text, timeNs }) => ({
    name: textOfLine(node, 40),
    text: textOfLine(text, 160),
    startUs: toUs(timeNs),
    endUs: toUs(timeNs),
  }));
}

/**
 * The times and events that the space-time diagram centres on. A counterexample's supporting
 * operations, which only show where a value came from, may be much older, so they are left out.
 */
function momentsOf(
  finding: Finding,
  evidence: FindingEvidence,
  operationIndexes: readonly number[],
  { operations }: FindingContext,
): DiagramEvidence {
  const supporting = new Set(
    (counterexampleOf(finding)?.operations ?? [])
      .filter((operation) => operation.supporting === true)
      .map((operation) => operation.invokeIndex),
  );
  const events = evidence.shape === 'events' ? evidence.events : [];
  const momentsUs = [
    ...operationIndexes
      .map((index) => operations.shown[index]!)
      .filter(({ invokeIndex }) => !supporting.has(invokeIndex))
      .flatMap(({ callNs, endNs }) => (endNs === undefined ? [callNs] : [callNs, endNs]))
      .map(toUs),
    ...events.toReversed().map(({ timeUs }) => timeUs),
  ];
  return { momentsUs, evidenceMarks: events };
}

/** Picks the first drawable shape that the finding's details have, with JSON as the last resort. */
function evidenceOf(finding: Finding, context: FindingContext): FindingEvidence {
  const counterexample = counterexampleOf(finding);
  if (counterexample !== undefined)
    return { shape: 'counterexample', ...drawnCounterexample(counterexample, context.operations) };
  const transactions = drawnTransactions(finding, context.operations);
  if (transactions !== undefined) return { shape: 'transactions', ...transactions };
  const periods = drawnPeriods(finding, context.operations);
  if (periods !== undefined) return { shape: 'periods', ...periods };
  const originUs = timestampOrigin(finding.type, context.startedAt);
  const events = [
    ...traceEventsIn(finding.details).map((event) =>
      markOfTraceEvent(event, context.originNs, originUs),
    ),
    ...context.marks.filter(({ index }) => finding.entries.includes(index)).flatMap(marksOfEntry),
  ];
  if (events.length > 0) {
    const shown = events.slice(0, eventsMax);
    return { shape: 'events', events: shown, leftOut: events.length - shown.length };
  }
  if (finding.details === undefined || finding.details === null) return { shape: 'none' };
  return { shape: 'json', text: textOfValue(finding.details, jsonLengthMax) };
}

/** Trace events in the first levels of a finding's details, in order. */
function traceEventsIn(details: unknown, depth = 0): Traced[] {
  if (typeof details !== 'object' || details === null || depth > 3) return [];
  const { node, timeNs, event } = details as Partial<Traced>;
  if (typeof node === 'string' && typeof timeNs === 'number' && typeof event === 'string')
    return [details as Traced];
  return Object.values(details).flatMap((value) => traceEventsIn(value, depth + 1));
}
