/**
 * Ranks the steps or faults before a finding as its causes. This is a guess from the history's
 * evidence: only a run can show that they suffice.
 */
import { fields } from '../core/data/fields.ts';
import { spanOfFinding } from '../core/findings/finding-span.ts';
import { type Finding, lastEntryOf } from '../core/findings/verdict.ts';
import type { Entry } from '../core/history/entry.ts';
import { withLastingStep } from '../core/history/lasting-step.ts';
import { spanAt, type StepSpan, stepSpans } from '../core/history/sweep-spans.ts';
import { namesUserScenario } from '../core/model/scenarios.ts';
import { type PossibleCause, faultCausesIn, stepCausesOf, wholeStepOf } from './cause.ts';

/** Each list is in the order of the history. All are empty if no fault came before the finding. */
export interface Suspects {
  /** The step or fault in which the finding showed, with the faults that overlap it. */
  readonly own: readonly PossibleCause[];
  /** Earlier ones at which the evidence points, because a loss may be noticed long after it. */
  readonly blamed: readonly PossibleCause[];
  /** The last few before these that touched the same file, or else the same node. */
  readonly related: readonly PossibleCause[];
  /** Everything up to the finding. */
  readonly prefix: readonly PossibleCause[];
  /** Other ways to repeat its own step: as a whole, or with the recorded faults of its audit. */
  readonly variants: readonly (readonly PossibleCause[])[];
}

type Evidence = Pick<Finding, 'step' | 'entries' | 'details' | 'disks'>;

const blamedMax = 2;
const relatedMax = 3;
const overlappingMax = 4;

/** `marks` are the entries of phases and nemeses, from the history of the finding's cluster. */
export function suspectsOf(finding: Finding, marks: readonly Entry[]): Suspects {
  const spans = stepSpans(marks);
  const named = spanOfFinding(finding, spans);
  const span = finding.isStepSuspected ? undefined : named;
  const seenAt = indexOfSymptom(finding, marks, span);
  const all = spans.length === 0 ? faultCausesIn(marks) : spans.slice(1).flatMap(causesOfStep);
  const prefix = all.filter(({ from }) => from <= seenAt);
  const last = prefix.at(-1);
  if (last === undefined) return { own: [], blamed: [], related: [], prefix, variants: [] };
  const own = prefix.filter((cause) => cause === last || cause.to > last.from);
  const earlier = prefix.filter((cause) => !own.includes(cause));
  const needed = named ? withLastingStep(named, spans).filter((each) => each !== span) : [];
  const ofNeeded = prefix.filter(({ from }) => spanAt(needed, from) !== undefined);
  const blamed = inHistoryOrder(blamedBy(finding, prefix), ofNeeded).filter(
    (cause) => !own.includes(cause),
  );
  const others = earlier.filter((cause) => !blamed.includes(cause));
  return {
    own: own.slice(-overlappingMax),
    blamed,
    related: relatedTo([...own, ...blamed], others),
    prefix,
    variants: span === undefined ? [] : variantsOf(span, own, seenAt),
  };
}

export const inHistoryOrder = (...lists: readonly (readonly PossibleCause[])[]): PossibleCause[] =>
  [...new Set(lists.flat())].toSorted((a, b) => a.from - b.from);

/** A user's scenario is code that a run's folder must not supply. */
const isUsersScenario = ({ id }: StepSpan): boolean => namesUserScenario(id);

const causesOfStep = (span: StepSpan): PossibleCause[] =>
  span.fault === 'storm' || isUsersScenario(span) ? faultCausesIn(span.marks) : stepCausesOf(span);

function indexOfSymptom(finding: Finding, marks: readonly Entry[], span?: StepSpan): number {
  const { markIndex, toNs } = fields(finding.details);
  const byTime = marks.findLast(({ timeNs }) => timeNs <= Number(toNs))?.index ?? Infinity;
  const byEntries = finding.entries.length > 0 ? lastEntryOf(finding) : byTime;
  const index = finding.firstWitness ?? (typeof markIndex === 'number' ? markIndex : byEntries);
  if (span === undefined) return index;
  return index >= span.from && index < span.to ? index : span.to - 1;
}

/** The crashes that the finding names, or else what first followed its oldest operation. */
function blamedBy({ disks, entries }: Evidence, prefix: readonly PossibleCause[]): PossibleCause[] {
  const named = (disks?.faults ?? []).flatMap(
    ({ entry }) => prefix.findLast(({ from }) => from <= entry) ?? [],
  );
  const oldest = entries.reduce((a, b) => Math.min(a, b), Infinity);
  const blamed = named.length > 0 ? named : prefix.filter(({ to }) => to > oldest);
  return inHistoryOrder([...new Set(blamed)].slice(0, blamedMax));
}

function relatedTo(
  suspects: readonly PossibleCause[],
  others: readonly PossibleCause[],
): PossibleCause[] {
  const sharing = (what: 'files' | 'nodes'): PossibleCause[] => {
    const touched = new Set(suspects.flatMap((cause) => cause[what]));
    return others.filter((cause) => cause[what].some((name) => touched.has(name))).toReversed();
  };
  // One slot is left for a fault such as a kill, which names no file but leaves unsynced data.
  const ranked = new Set([...sharing('files').slice(0, relatedMax - 1), ...sharing('nodes')]);
  return inHistoryOrder([...ranked].slice(0, relatedMax));
}

function variantsOf(
  span: StepSpan,
  own: readonly PossibleCause[],
  seenAt: number,
): PossibleCause[][] {
  if (isUsersScenario(span)) return [];
  const auditAt = span.marks.find(({ f }) => f === 'sweep-audit')?.index ?? Infinity;
  const ofAudit = faultCausesIn(span.marks).filter(({ from }) => from > auditAt && from <= seenAt);
  const hasAudit = ofAudit.length > 0 && span.fault !== 'storm';
  return [[wholeStepOf(span)], ...(hasAudit ? [[...own, ...ofAudit]] : [])];
}
