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
import { type NodeDeath, observedLeaders } from './observed-leaders.ts';
import { isObserved } from '../core/model/observed.ts';
import { only } from '../core/seams/clue.ts';

const changeEvents = ['leader-elected', 'leader-stepped-down', 'started'] as const;

/** A server may not report that it steps down, but only what it does next. */
export const leaderEvents = [...changeEvents, 'leader-followed', 'generation-entered'] as const;

/** `events` are the trace's `leaderEvents`; `marks` are the entries of nemeses and phases. */
export function leadersOf(
  events: readonly Traced[],
  marks: readonly Entry[],
  originNs: number,
  endUs: number,
): Leadership[] {
  const deaths = marks.flatMap((entry) =>
    nodesDownIn(entry)
      .filter(([, state]) => state === 'dead')
      .map(([node]) => ({ node, timeUs: toUs(entry.timeNs) })),
  );
  const exact = events.filter((each) => !isObserved(each));
  return [
    ...tracedLeaders(only(exact, ...changeEvents), deaths, originNs, endUs),
    ...observedLeaders(events.filter(isObserved), deaths, originNs, endUs),
  ].toSorted((a, b) => a.startUs - b.startUs);
}

/** Where nodes write their own traces, a node's next change ends its leadership. */
function tracedLeaders(
  events: readonly Traced[],
  deaths: readonly NodeDeath[],
  originNs: number,
  runEndUs: number,
): Leadership[] {
  const changes: (NodeDeath & { event?: Traced })[] = [
    ...events.map((event) => ({ node: event.node, timeUs: toUs(event.timeNs - originNs), event })),
    ...deaths,
  ].toSorted((a, b) => a.timeUs - b.timeUs);
  return [...Map.groupBy(changes, ({ node }) => node).values()].flatMap((nodeChanges) =>
    nodeChanges.flatMap(({ event, timeUs: startUs }, i) => {
      if (event?.event !== 'leader-elected') return [];
      const { node, description } = markOfTraceEvent(event, originNs);
      const endUs = nodeChanges[i + 1]?.timeUs ?? runEndUs;
      return [{ node, description, generation: event.generation, startUs, endUs }];
    }),
  );
}
