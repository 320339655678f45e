/**
 * Names the nodes that do not get back to work after the last fault has healed, with their errors.
 *
 * One such exit is allowed: a service may exit until its database is back, and a restart policy
 * covers a crash.
 */
import { faultTimeline } from '../../src/core/faults/timeline.ts';
import { gradeOf } from '../../src/core/findings/grades.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { HistoryEntries } from '../../src/core/history/entry-columns.ts';
import type { Entry } from '../../src/core/history/entry.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import { fieldOf } from '../availability/marks.ts';
import { recoveryOf } from '../availability/recovery.ts';
import {
  describeExit,
  isCoveredExit,
  nodeExited,
  nodeRecovered,
  startFailed,
} from '../exit-marks.ts';
import { isOccurrence } from './series.ts';

/** The first process to exit after healing may have started during the fault. */
const failedStartsMin = 2;
/** For a node that becomes ready between its exits. */
const crashesMin = 3;

export function crashLoops(
  marks: readonly Entry[],
  history: HistoryEntries,
  boundSeconds: number,
): Finding[] {
  const events = marks.filter(({ f }) => [startFailed, nodeExited, nodeRecovered].includes(f));
  if (events.length === 0) return [];
  const healedNs = faultTimeline(marks)
    .filter(({ outcome }) => outcome !== 'skipped')
    .reduce((latestNs, fault) => Math.max(latestNs, fault.healedNs), 0);
  const isAfterHealing = ({ timeNs }: Entry): boolean => timeNs > healedNs;
  const recovery = recoveryOf(marks, history);
  const haveClientsFailed = recovery.kind === 'not-recovered' && !recovery.wasSaturated;
  // A node that has crashed for good explains the outage, and the loops of those that need it.
  const hasOtherCause = events.some((mark) => mark.f === nodeExited && !isCoveredExit(mark));

  const byNode = Map.groupBy(events, (mark) => fieldOf(mark, 'node'));
  return [...byNode.values()].flatMap((ofNode) => {
    const sinceReady = ofNode.slice(ofNode.findLastIndex(({ f }) => f === nodeRecovered) + 1);
    const failedStarts = sinceReady.filter(({ f }) => f === startFailed);
    if (failedStarts.filter(isAfterHealing).length >= failedStartsMin) {
      const hasLasted = failedStarts.at(-1)!.timeNs - healedNs >= boundSeconds * nsPerSecond;
      const isCertain = (haveClientsFailed || hasLasted) && !hasOtherCause;
      return findingOf(failedStarts, 'during startup', isCertain);
    }
    const crashes = ofNode.filter(isOccurrence).filter(isAfterHealing);
    const isLoop = haveClientsFailed && !hasOtherCause && crashes.length >= crashesMin;
    return isLoop ? findingOf(crashes, 'without an active fault', true) : [];
  });
}

function findingOf(exits: readonly Entry[], when: string, isCertain: boolean): Finding {
  // The last error is quoted, because the first may be about a dependency that was still down.
  const { node, title, cause } = describeExit(exits.at(-1)!);
  const doubt = isCertain ? '' : ', and may be waiting for another node';
  return {
    type: 'crash-loop',
    title,
    ...gradeOf({ harm: 'crash', isInDoubt: !isCertain }),
    summary: `node ${node} is in a crash loop, with ${exits.length} exits ${when}${doubt}: ${cause}`,
    entries: [exits[0]!.index],
  };
}
