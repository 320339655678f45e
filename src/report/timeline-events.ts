/** Reads the timeline's marks and leaders in one pass, because a trace may be very long. */
import { eventsShownIn } from '../../nodes/patterns/registry.ts';
import type { Entry } from '../core/history/entry.ts';
import type { Trace, Traced } from '../core/model/trace.ts';
import { distinctEvents } from './distinct-events.ts';
import { leaderEvents, leadersOf } from './leaders.ts';
import { marksOf } from './marks.ts';
import { toUs } from './micros.ts';
import type { Report } from './model.ts';

const electionsMax = 10_000;

export interface TimelineEvents extends Pick<Report, 'marks' | 'leaders'> {
  readonly marksLeftOut: number;
}

/** `entries` are those of nemeses and phases. */
export function timelineEvents(
  trace: Trace,
  entries: readonly Entry[],
  originNs: number,
  endUs: number,
): TimelineEvents {
  const shown = new Set(eventsShownIn('timeline'));
  const aboutLeaders = new Set(leaderEvents as readonly Traced['event'][]);
  const changes: Traced[] = [];
  let elections = 0;
  function* shownEvents(): Generator<Traced> {
    for (const event of distinctEvents(trace.of(...shown.union(aboutLeaders)))) {
      if (event.event === 'leader-elected') elections++;
      if (aboutLeaders.has(event.event) && elections <= electionsMax) changes.push(event);
      if (shown.has(event.event)) yield event;
    }
  }
  const { marks, count } = marksOf(shownEvents(), entries, originNs);
  // The last leader that is shown must not seem to stay until the end of the run.
  const knownUntilUs = elections > electionsMax ? toUs(changes.at(-1)!.timeNs - originNs) : endUs;
  const leaders = leadersOf(changes, entries, originNs, knownUntilUs);
  return { marks, leaders, marksLeftOut: count - marks.length };
}
