/**
 * The `watch` checker, for the guarantees that etcd gives: a watch's events arrive in order, once
 * and completely, each revision in one response, and a resumed watch misses nothing.
 *
 * A stretch of a watch begins when it is created or resumed, or after a lost response. Between its
 * first revision, or the requested one, and its last, it must have every event that is known from
 * an acknowledged write or from another watch.
 */
import type { Operation } from '../../src/core/history/operation.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import type { Meter } from '../meter.ts';
import { counted } from '../claims/shown.ts';
import { disagreements } from './agreement.ts';
import { stretchesOf } from './responses.ts';
import { type KnownEvents, knownEvents } from './events.ts';
import { gapsIn, disorderIn } from './stretches.ts';
import { withStory } from '../claims/findings.ts';

export const watch: Claim = {
  name: 'watch',
  description:
    'events of a watch arrive in order, once, complete, each revision whole, also when it is resumed',
  reads: ['write', 'watch'],
  objects: 'together',
  judge: judgeWatches,
  held: ({ events = 0, watches = 0 }) =>
    `${counted(events, 'event')} in ${watches} watches, in order and complete`,
};

/** Ignores other functions than `write` and `watch`. */
export function judgeWatches(
  operations: readonly Operation[],
  meter: Meter,
): ClaimJudgement & { readonly known: KnownEvents } {
  const stretches = stretchesOf(operations);
  const events = stretches.flatMap((stretch) => stretch.events);
  const known = knownEvents(operations, events);
  const earlyStartsNote = earlyStarts(stretches);
  const disorder = stretches
    .flatMap((stretch) => disorderIn(stretch))
    .map((each) => (each.type === 'event-before-start' ? withStory(each, earlyStartsNote) : each));
  const knownRevisions = [...known.keys()];
  const gaps = stretches.flatMap((stretch) => gapsIn(stretch, known, knownRevisions, meter));
  // Events out of order also leave gaps, so gaps are listed first only if they far outnumber them.
  const isMostlyGaps = gaps.length > 10 * disorder.length;
  const findings = onePerResponse([
    ...disagreements(operations, events, known),
    ...(isMostlyGaps ? [...gaps, ...disorder] : [...disorder, ...gaps]),
  ]);
  const figures = {
    events: events.length,
    watches: new Set(stretches.map(({ watch }) => watch)).size,
  };
  return events.length === 0
    ? { findings, figures, known, vacuous: 'no event was seen' }
    : { findings, figures, known };
}

/**
 * Keeps the first finding of each type in each response, which is a finding's first entry. A
 * response that repeats 300 old events is one violation.
 */
function onePerResponse(findings: readonly Finding[]): Finding[] {
  const groups = Map.groupBy(findings, ({ type, entries }) => `${type} ${entries[0]}`);
  return Array.from(groups.values(), ([first, ...others]) => {
    if (others.length === 0) return first!;
    const more = `The same response has this problem with ${counted(others.length, 'more event')}.`;
    return withStory(first!, ...(first!.story ?? []), more);
  });
}

/**
 * Returns a sentence on how often, and how far, watches began before the requested revision. It
 * helps to tell a start that is always off by one from a node that is sometimes behind.
 */
function earlyStarts(stretches: ReturnType<typeof stretchesOf>): string {
  const leads = stretches.flatMap(({ from, events: [first] }) =>
    from === undefined || first === undefined ? [] : [from - first.revision],
  );
  const early = leads.filter((lead) => lead > 0);
  const most = early.reduce((a, b) => Math.max(a, b), 0);
  return `${early.length} of ${leads.length} responses began before the requested revision, by at most ${counted(most, 'revision')}.`;
}
