/** The parts of a run in which no fault explains what the nodes do. */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { type Entry, isClient, isNemesis, phaseProcess } from '../../src/core/history/entry.ts';

export interface Stretch {
  readonly fromNs: number;
  readonly toNs: number;
}

/**
 * Returns a filter for the entries that loops are judged by: the marks, and the first success of a
 * client after each action of a nemesis. It must see the entries in order.
 */
export function evidenceFilter(): (entry: Entry) => boolean {
  let awaitsSuccess = false;
  return ({ process, type }) => {
    if (isNemesis(process)) awaitsSuccess = true;
    if (!isClient(process)) return true;
    if (!awaitsSuccess || type !== 'ok') return false;
    awaitsSuccess = false;
    return true;
  };
}

/**
 * The first stretch is from the start of the load to the first fault, and the last has no end. A
 * fault lasts until a client succeeds again, since a service may exit until its database is back.
 */
export function calmStretchesIn(evidence: readonly Entry[]): Stretch[] {
  const load = evidence.find(({ process, f }) => process === phaseProcess && f === 'load');
  // An exploration injects its failures without a nemesis.
  if (load === undefined || evidence.some(({ f }) => f === 'explore-trial')) return [];
  const successes = evidence.filter(({ process }) => isClient(process));
  const stretches: Stretch[] = [];
  let fromNs = load.timeNs;
  for (const { outcome, start, healedNs } of faultTimeline(evidence)) {
    if (outcome === 'skipped') continue;
    if (start.invoke.timeNs >= fromNs) stretches.push({ fromNs, toNs: start.invoke.timeNs });
    const servedNs = successes.find(({ timeNs }) => timeNs >= healedNs)?.timeNs ?? Infinity;
    fromNs = Math.max(fromNs, servedNs);
  }
  return fromNs === Infinity ? stretches : [...stretches, { fromNs, toNs: Infinity }];
}

export const marksWithin = (marks: readonly Entry[], { fromNs, toNs }: Stretch): Entry[] =>
  marks.filter(({ timeNs }) => fromNs <= timeNs && timeNs < toNs);
