/** Reads from the history whether the faults of a storm overlapped and its crashes repeated. */
import { counted } from '../../../../checkers/claims/shown.ts';
import { crashKinds } from '../../../core/faults/crash-point.ts';
import { fields } from '../../../core/data/fields.ts';
import { type Fault, faultTimeline } from '../../../core/faults/timeline.ts';
import type { Entry } from '../../../core/history/entry.ts';
import type { StormMix } from '../../../core/model/storm-mix.ts';

export interface StormEvidence {
  readonly isReached: boolean;
  readonly text: string;
}

/** `hasBackground` is false if the storm had only crashes to draw from. */
export function stormEvidence(marks: readonly Entry[], hasBackground: boolean): StormEvidence {
  const faults = faultTimeline(marks).filter(({ outcome }) => outcome === 'installed');
  const crashes = faults.filter(isCrash);
  const victims = Map.groupBy(crashes.flatMap(victimsOf), (node) => node);
  const [most = []] = [...victims.values()].toSorted((a, b) => b.length - a.length);
  if (most.length < 2) return { isReached: false, text: 'no node crashed twice' };
  const repeated = `${crashes.length} crashes, of which ${most.length} hit ${most[0]}`;
  if (!hasBackground) return { isReached: true, text: `${repeated}; no other fault was possible` };

  const overlapping = withCrashes(faults).filter(({ miss }) => miss === undefined);
  if (overlapping.length === 0)
    return { isReached: false, text: `${repeated}, but none during another fault with an effect` };
  const families = [...new Set(overlapping.map(({ family }) => family))].toSorted().join(', ');
  const others = counted(overlapping.length, 'other fault');
  return { isReached: true, text: `${repeated}; nodes crashed during ${others} (${families})` };
}

/** A mix is reached if each of its faults has hit something. A crash may cut an action short. */
export function mixEvidence(marks: readonly Entry[], mix: StormMix): StormEvidence {
  const faults = faultTimeline(marks);
  const hasHit = ({ outcome, miss }: Fault): boolean => outcome === 'installed' && !miss;
  const atPoints = faults.filter((fault) => fault.family === 'crash-point' && hasHit(fault));
  const isCutShort = (fault: Fault): boolean =>
    fault.outcome === 'indeterminate' &&
    fields(fault.evidence)['custom'] === true &&
    atPoints.some((crash) => startsOverlap(crash, fault));
  const hits = Map.groupBy(
    faults.filter((fault) => hasHit(fault) || isCutShort(fault)),
    ({ family, evidence }) => (family === 'crash-point' ? fields(evidence)['crash'] : family),
  );
  const missing = mix.faults.filter((family) => !hits.has(family));
  if (missing.length > 0) return { isReached: false, text: `no ${missing.join(' or ')} hit` };
  const counts = Array.from(hits, ([family, { length }]) => `${length} × ${String(family)}`);
  return { isReached: true, text: counts.join(', ') };
}

const startsOverlap = ({ start: one }: Fault, { start: other }: Fault): boolean =>
  one.invoke.index < (other.completion?.index ?? Infinity) &&
  other.invoke.index < (one.completion?.index ?? Infinity);

const isCrash = ({ family }: Fault): boolean => crashKinds.some((kind) => kind === family);

const victimsOf = ({ evidence: { before, after = {} } }: Fault): string[] =>
  Object.keys(after).filter((node) => after[node] === 'dead' && fields(before)[node] !== 'dead');

/** The faults that were confirmed before the next crash began, and healed only after it. */
function withCrashes(faults: readonly Fault[]): Fault[] {
  let next: Fault['start'] | undefined;
  return faults.toReversed().filter((fault) => {
    if (isCrash(fault)) next = fault.start;
    if (isCrash(fault) || next === undefined) return false;
    const healingIndex = fault.stop?.invoke.index ?? Infinity;
    return (
      fault.start.completion!.index < next.invoke.index && next.completion!.index < healingIndex
    );
  });
}
