/** Groups faults by the kind of bug that they expose, for fingerprints and promises. */
import { fields } from '../data/fields.ts';
import { marksBeforeAudit, type StepSpan } from '../history/sweep-spans.ts';
import type { SweepStep } from '../model/sweep.ts';
import { allKept } from './crash-state.ts';
import { faultTimeline, type Fault } from './timeline.ts';

/** The most specific first: a failed call is followed by a power loss, and not the reverse. */
const nemesesByFamily: Readonly<Record<string, readonly string[]>> = {
  'failed-read': [],
  'failed-write': ['failed-call', 'disk-error', 'disk-full'],
  'damaged-disk': ['disk-damage'],
  'hung-disk': ['hung-call'],
  'power-loss': ['power-loss'],
  kill: ['kill', 'vanish', 'succession', 'crash-point'],
  restart: ['restart'],
  partition: ['partition'],
  pause: ['pause'],
  'bad-link': ['slow-link', 'flaky-link', 'narrow-link', 'lost-reply', 'late-message'],
};

const failedReads = new Set(['fail-stat', 'fail-open', 'fail-read']);

export const failsRead = ({ fault }: Pick<SweepStep, 'fault'>): boolean => failedReads.has(fault);

/** The families of a step's faults, the most specific first. Any other nemesis is its own. */
export function faultFamiliesIn(span: StepSpan): string[] {
  const faults = faultTimeline(marksBeforeAudit(span)).filter(
    ({ outcome }) => outcome !== 'skipped',
  );
  const seen = new Set(faults.map(familyOfFault));
  if (faults.some(keepsAll)) seen.add('kill');
  if (span.fault === 'empty-disk') seen.add('damaged-disk');
  return [...new Set([...Object.keys(nemesesByFamily).filter((each) => seen.has(each)), ...seen])];
}

/** A crash image that loses nothing shows the bugs of a kill at its point. */
const keepsAll = ({ family, start }: Fault): boolean =>
  family === 'crash-point' && fields(fields(start.invoke.value)['state'])['name'] === allKept;

export function familyOfFault({ family, start }: Fault): string {
  const { at, crash } = fields(start.invoke.value);
  if (family === 'failed-call' && /^(stat|open|read):/.test(String(at))) return 'failed-read';
  if (family === 'crash-point' && crash !== 'kill') return 'power-loss';
  return (
    Object.keys(nemesesByFamily).find((each) => nemesesByFamily[each]!.includes(family)) ?? family
  );
}
