/**
 * Finds the conflict that a fault kept from being a violation, by judging again with fewer excuses.
 * So no invariant can drop one in silence.
 */
import { isObserved, type ObservedStamp } from '../../src/core/model/observed.ts';
import type { Caveat, InvariantResult } from '../../src/core/seams/invariant.ts';
import { affects, type Excuses } from './continuity.ts';
import type { Discontinuity } from './discontinuities.ts';
import { likelyEarliestNs } from './earliest-times.ts';

export function excusedConflict(
  judgeWith: (excuses: Excuses) => InvariantResult,
  faults: readonly Discontinuity[],
  losses: readonly ObservedStamp[],
): Caveat | undefined {
  if (faults.length + losses.length === 0) return undefined;
  const first = judgeWith('none');
  if (first.kind !== 'violated') return undefined;
  const unexplained = judgeWith('known');
  const conflict = unexplained.kind === 'violated' ? unexplained : first;
  const events = conflict.events.filter(isObserved);
  const earliestNs = Math.min(
    ...events.flatMap((each) => [each.seen.sinceNs, likelyEarliestNs(each)]),
  );
  const latestNs = Math.max(...events.map(({ timeNs }) => timeNs));
  const nearFaults = faults.filter(
    (each) =>
      each.fromNs <= latestNs &&
      each.untilNs >= earliestNs &&
      events.some(({ node }) => affects(each, node)),
  );
  const nearLosses = losses.filter(({ timeNs }) => timeNs <= latestNs && timeNs >= earliestNs);
  const causes = causesText(nearFaults, nearLosses);
  if (conflict === first)
    return { summary: `${conflict.summary}, which is explained by ${causes}`, events };
  const summary = `${conflict.summary}, which is a violation unless ${conditionText(nearFaults, causes)}`;
  return { summary, events, isUndecided: true };
}

function causesText(faults: readonly Discontinuity[], losses: readonly ObservedStamp[]): string {
  const causes = new Set([
    ...losses.map(({ node }) => `the emptied or damaged disk of ${node}`),
    ...faults
      .filter(({ kind }) => kind !== 'damage' && kind !== 'opaque')
      .map(({ family }) => `the fault ${family}`),
  ]);
  return [...causes].join(' or ') || 'an earlier fault';
}

/** What dsp cannot know, and how the user can settle it. */
function conditionText(faults: readonly Discontinuity[], causes: string): string {
  const custom = new Set(
    faults.filter(({ kind }) => kind === 'opaque').map(({ family }) => family),
  );
  if (custom.size > 0)
    return `the fault ${[...custom].join(' or ')} restarted a node or removed its data; set keepsState to true or false in its definition`;
  const member = faults.findLast((each) => each.member !== undefined)?.member;
  if (member !== undefined)
    return `${member} discarded its data when it was removed; if it does, set membership.disk to 'empty'`;
  return `a line was buffered since before ${causes}; flush each line, or run without that fault`;
}
