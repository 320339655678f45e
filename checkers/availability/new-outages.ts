/** Leaves out the outages that another finding reports, so that one bug is one finding. */
import { fields } from '../../src/core/data/fields.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { eachEntry, type HistoryEntries } from '../../src/core/history/entry-columns.ts';
import { sweepMarks } from '../../src/core/history/sweep-spans.ts';
import type { LivenessEvidence } from './liveness.ts';
import { findingOfOutage, type Outage, overlap, type Span } from './outages.ts';

export function newOutages(
  outages: readonly Outage[],
  { recovery, stalls, storms = [] }: Pick<LivenessEvidence, 'recovery' | 'stalls' | 'storms'>,
  marks: readonly Entry[],
  history: HistoryEntries,
): Finding[] {
  if (outages.length === 0) return [];
  const unrecovered = recovery?.kind === 'not-recovered' ? [recovery.finding] : [];
  const others = [...storms, ...unrecovered, ...(stalls?.findings ?? [])];
  const spansOf = ({ details, entries }: Finding): Span[] => {
    const { fromNs, toNs } = fields(details);
    if (typeof fromNs === 'number' && typeof toNs === 'number') return [{ fromNs, toNs }];
    return entries.flatMap((index) => [...eachEntry(history, index, index + 1)].map(momentOf));
  };
  const missedFailovers = sweepMarks(marks, 'sweep-leftover').filter(
    ({ type }) => type === 'leader-not-replaced',
  );
  const reported = [...others.flatMap(spansOf), ...missedFailovers.map(momentOf)];
  return outages
    .filter(({ silence }) => !reported.some((span) => overlap(span, silence)))
    .map(findingOfOutage);
}

const momentOf = ({ timeNs }: Pick<Entry, 'timeNs'>): Span => ({ fromNs: timeNs, toNs: timeNs });
