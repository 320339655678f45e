/**
 * Drops the second report of an event that dsp observed in two streams, such as a status reply and
 * a log. The first report stays, because its time is closer to the event's.
 */
import { ownFieldsOf } from '../core/findings/event-evidence.ts';
import { isObserved } from '../core/model/observed.ts';
import type { Traced } from '../core/model/trace.ts';

/** An event that one stream reports twice has happened twice. */
export function* distinctEvents(events: Iterable<Traced>): Generator<Traced> {
  /** By event, how often each stream has reported it. */
  const reports = new Map<string, Map<string, number>>();
  /** By member and stream, the generation that it leads according to that stream. */
  const leading = new Map<string, number>();
  for (const event of events) {
    if (!isObserved(event)) {
      yield event;
      continue;
    }
    const { start, group, source } = event.seen;
    const member = `${event.node} ${start} ${group}`;
    const stream = `${member} ${source} ${event.seen.stream}`;
    let identity: unknown = Object.entries(ownFieldsOf(event)).toSorted(byName);
    if (event.event === 'leader-elected') {
      if (leading.get(stream) === event.generation) continue;
      leading.set(stream, event.generation);
      identity = event.generation;
    } else if (event.event === 'leader-stepped-down') {
      // Sources give different reasons, and name either the old generation or the new one.
      identity = leading.get(stream) ?? event.generation;
      leading.delete(stream);
    }
    const key = JSON.stringify([member, event.event, identity]);
    const counts = reports.get(key) ?? new Map<string, number>();
    const count = (counts.get(stream) ?? 0) + 1;
    if (count > Math.max(0, ...counts.values())) yield event;
    reports.set(key, counts.set(stream, count));
  }
}

const byName = ([a]: [string, unknown], [b]: [string, unknown]): number => (a < b ? -1 : 1);
