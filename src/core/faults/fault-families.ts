/** Groups faults by the kind of bug that they expose, for fingerprints and promises. */
import { fields } from '../data/fields.ts';
import { marksBeforeAudit, type StepSpan } from '../history/sweep-spans.ts';
import type { SweepStep } from '../model/sweep.ts';
import { allKept } from './crash-state.ts';
import { faultFamilies, nemesisTraitsOf } from './nemesis-traits.ts';
import { faultTimeline, type Fault } from './timeline.ts';

const failedReads = new Set(['fail-stat', 'fail-open', 'fail-read']);

export const failsRead = ({ fault }: Pick<SweepStep, 'fault'>): boolean => failedReads.has(fault);

/** The families of disks are listed first, down to the power loss. */
export const isOfDisk = (family: string): boolean =>
  faultFamilies.slice(0, faultFamilies.indexOf('power-loss') + 1).some((each) => each === family);

/** The families of a step's faults, the most specific first. Any other nemesis is its own. */
export function faultFamiliesIn(span: StepSpan): string[] {
  const faults = faultTimeline(marksBeforeAudit(span)).filter(
    ({ outcome }) => outcome !== 'skipped',
  );
  const seen = new Set(faults.map(familyOfFault));
  if (faults.some(keepsAll)) seen.add('kill');
  if (span.fault === 'empty-disk') seen.add('damaged-disk');
  return [...new Set([...faultFamilies.filter((each) => seen.has(each)), ...seen])];
}

/** A crash image that loses nothing shows the bugs of a kill at its point. */
const keepsAll = ({ family, start }: Fault): boolean =>
  family === 'crash-point' && fields(fields(start.invoke.value)['state'])['name'] === allKept;

export function familyOfFault({ family, start }: Fault): string {
  const { at, crash } = fields(start.invoke.value);
  if (family === 'failed-call' && /^(stat|open|read):/.test(String(at))) return 'failed-read';
  if (family === 'crash-point' && crash !== 'kill') return 'power-loss';
  return nemesisTraitsOf(family).exposes ?? family;
}
