/** Locates a finding: when and where it showed, and the few operations that prove it. */
import { fields } from '../../core/data/fields.ts';
import { ownFieldsOf, tracedEvidence } from '../../core/findings/event-evidence.ts';
import { spanOfFinding } from '../../core/findings/finding-span.ts';
import { revealingEntryOf } from '../../core/findings/revealing-entry.ts';
import type { Finding } from '../../core/findings/verdict.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { InvokedAndCompleted } from '../../core/history/operation.ts';
import { stepSpans } from '../../core/history/sweep-spans.ts';
import { durationText } from '../../core/text/duration.ts';
import { compactRecord } from '../../core/text/log-records.ts';
import { type ClusterRecord, citedEntries, timeOfLogLine } from './cluster-record.ts';
import type { BriefEvent } from './model.ts';

export interface Symptom {
  /** From the oldest evidence to the moment at which the violation showed. */
  readonly fromNs: number;
  readonly toNs: number;
  readonly nodes: readonly string[];
  /** The mark of the exit, if that is the symptom. */
  readonly exit?: Entry;
  readonly events: readonly BriefEvent[];
}

/** Undefined for a finding without a time. */
export const symptomOf = (finding: Finding, cluster: ClusterRecord): Symptom | undefined =>
  ofOperations(finding, cluster) ??
  ofExit(finding, cluster) ??
  ofTraceEvents(finding, cluster) ??
  ofLogLine(finding, cluster) ??
  ofPeriod(finding, cluster);

const endNsOf = ([invoke, completion]: InvokedAndCompleted): number =>
  (completion ?? invoke).timeNs;

function ofOperations(finding: Finding, { operations, marks }: ClusterRecord): Symptom | undefined {
  const revealing = operations.get(revealingEntryOf(finding) ?? -1);
  if (revealing === undefined) return undefined;
  const cited = [...new Set(citedEntries(finding).map((index) => operations.get(index)))].filter(
    (each) => each !== undefined,
  );
  // An invariant or a stall has its own time, and its operations only lead up to it.
  const { markIndex, toNs: periodEndNs } = fields(finding.details);
  const statedNs = marks.find(({ index }) => index === markIndex)?.timeNs ?? Number(periodEndNs);
  const node = revealing[1]?.node ?? revealing[0].node;
  return {
    fromNs: Math.min(...cited.map(([invoke]) => invoke.timeNs)),
    toNs: Math.max(statedNs || 0, ...cited.map(endNsOf)),
    nodes: node === undefined || finding.kind === 'liveness' ? [] : [node],
    events: cited.map((each) => ({
      timeNs: endNsOf(each),
      kind: each === revealing ? 'symptom' : 'operation',
      text: operationInWords(each),
    })),
  };
}

function operationInWords([invoke, completion]: InvokedAndCompleted): string {
  const node = completion?.node ?? invoke.node;
  const input = invoke.value === null || invoke.value === undefined ? [] : [abridged(invoke.value)];
  const key = invoke.key === undefined ? [] : [`key ${invoke.key}`];
  const call = `Client ${invoke.process}${node === undefined ? '' : ` at ${node}`}: ${invoke.f}(${[...key, ...input].join(', ')})`;
  if (completion === undefined) return `${call} gets no response.`;
  const took = `after ${durationText(completion.timeNs - invoke.timeNs)}`;
  const error = completion.error ?? 'no error message';
  if (completion.type === 'fail') return `${call} fails ${took} (${error}).`;
  if (completion.type !== 'ok') return `${call} ends ${took} with an unknown outcome (${error}).`;
  const result = abridged(completion.value ?? null);
  return `${call} ${result === input[0] ? 'is acknowledged' : `returns ${result}`} ${took}.`;
}

/** Keeps both ends, because the newest elements of a list are its last. */
function abridged(value: unknown): string {
  const json = JSON.stringify(value);
  return json.length <= 130 ? json : `${json.slice(0, 70)} … ${json.slice(-50)}`;
}

function ofExit({ entries }: Finding, { marks }: ClusterRecord): Symptom | undefined {
  const exit = marks.find(({ index }) => index === entries[0]);
  const { node, how } = fields(exit?.value);
  if (exit === undefined || typeof node !== 'string' || typeof how !== 'string') return undefined;
  return { ...momentOf(exit.timeNs, [node], exitInWords(exit)), exit };
}

export function exitInWords({ value, timeNs }: Entry): string {
  const { node, how, error } = fields(value);
  const message = typeof error === 'string' && compactRecord({ node: '', timeNs, text: error });
  return `${String(node)} exits unexpectedly (${String(how)})${message ? `: ${message}` : '.'}`;
}

const traceEventsMax = 4;

const fieldsText = (fields: ReturnType<typeof ownFieldsOf>): string =>
  Object.keys(fields).length === 0 ? '' : ` ${abridged(fields)}`;

function ofTraceEvents(finding: Finding, { originNs }: ClusterRecord): Symptom | undefined {
  const traced = tracedEvidence(finding)
    .toSorted((a, b) => a.timeNs - b.timeNs)
    .slice(-traceEventsMax);
  if (traced.length === 0) return undefined;
  const events = traced.map((each): BriefEvent => ({
    timeNs: each.timeNs - originNs,
    kind: each === traced.at(-1) ? 'symptom' : 'operation',
    text: `${each.node} reports ${each.event}${fieldsText(ownFieldsOf(each))}.`,
  }));
  const nodes = traced.map(({ node }) => node);
  return { fromNs: events[0]!.timeNs, toNs: events.at(-1)!.timeNs, nodes, events };
}

function ofLogLine({ details }: Finding, cluster: ClusterRecord): Symptom | undefined {
  const { node, file, line, text } = fields(details);
  if (typeof node !== 'string' || typeof text !== 'string') return undefined;
  const timeNs = timeOfLogLine(cluster, node, file, Number(line));
  if (timeNs === undefined) return undefined;
  return momentOf(
    timeNs,
    [node],
    `${node} logs the offending line: ${compactRecord({ node, timeNs, text })}`,
  );
}

/** Falls back on a stated period, a cited mark, or the end of the finding's step. */
function ofPeriod(finding: Finding, { marks }: ClusterRecord): Symptom | undefined {
  const { details, entries } = finding;
  const { fromNs, toNs, node, markIndex = entries[0] } = fields(details);
  const stepEnd = spanOfFinding(finding, stepSpans(marks))?.marks.at(-1);
  const mark = marks.find(({ index }) => index === markIndex) ?? stepEnd;
  const timeNs = typeof toNs === 'number' ? toNs : mark?.timeNs;
  if (timeNs === undefined) return undefined;
  const moment = momentOf(
    timeNs,
    typeof node === 'string' ? [node] : [],
    'The test detects the failure.',
  );
  return typeof fromNs === 'number' ? { ...moment, fromNs } : moment;
}

const momentOf = (timeNs: number, nodes: readonly string[], text: string): Symptom => ({
  fromNs: timeNs,
  toNs: timeNs,
  nodes,
  events: [{ timeNs, kind: 'symptom', text }],
});
