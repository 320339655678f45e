/**
 * Derives the periods in which each node considered itself the leader: from its election until it
 * steps down, dies or restarts. Another node's election does not end the period, because such
 * overlaps explain many findings.
 */
import type { Entry } from '../core/history/entry.ts';
import type { Traced } from '../core/model/trace.ts';
import { markOfTraceEvent } from './marks.ts';
import { toUs } from './micros.ts';
import type { Leadership } from './node-model.ts';
import { nodesDownIn } from './space-time/outages.ts';

export const leaderEvents = ['leader-elected', 'leader-stepped-down', 'started'] as const;

const leadershipsMax = 10_000;

/** `events` are the trace's `leaderEvents`; `marks` are the entries of nemeses and phases. */
export function leadersOf(
  events: Iterable<Traced>,
  marks: readonly Entry[],
  originNs: number,
  endUs: number,
): Leadership[] {
  const deaths = marks.flatMap((entry) =>
    nodesDownIn(entry)
      .filter(([, state]) => state === 'dead')
      .map(([node]) => ({ node, timeUs: toUs(entry.timeNs), event: 'dead', description: '' })),
  );
  const changes = [
    ...Array.from(events, (event) => markOfTraceEvent(event, originNs)),
    ...deaths,
  ].toSorted((a, b) => a.timeUs - b.timeUs);
  return [...Map.groupBy(changes, ({ node }) => node).values()]
    .flatMap((nodeChanges) =>
      nodeChanges.flatMap(({ node, event, timeUs, description }, i) =>
        event === 'leader-elected'
          ? [{ node, description, startUs: timeUs, endUs: nodeChanges[i + 1]?.timeUs ?? endUs }]
          : [],
      ),
    )
    .toSorted((a, b) => a.startUs - b.startUs)
    .slice(0, leadershipsMax);
}
