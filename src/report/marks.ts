/**
 * Builds the timeline's marks: events of nodes such as starts, elections and refusals from their
 * traces, and unexpected exits and violated assertions from the history.
 */
import { eventLabels } from '../../nodes/patterns/registry.ts';
import { assertionFailed } from '../core/model/assertions.ts';
import { fields } from '../core/data/fields.ts';
import { type Entry, phaseProcess } from '../core/history/entry.ts';
import { withRunTimes } from '../core/text/timestamps.ts';
import type { Seen, Traced } from '../core/model/trace.ts';
import { toUs } from './micros.ts';
import { textOfLine, textOfValue } from './text-table.ts';
import type { Mark, MarkSource } from './time-model.ts';
import { ownFieldsOf, sourceText } from '../core/findings/event-evidence.ts';
import { isObserved } from '../core/model/observed.ts';

const marksMax = 3000;

/** The history's event for a node that exited unexpectedly. */
export const nodeExitedEvent = 'node-exited';

const nodeEvents = new Set([nodeExitedEvent, assertionFailed]);

/** Returns the earliest `marksMax` marks, and the total number. */
export function marksOf(
  events: Iterable<Traced>,
  entries: readonly Entry[],
  originNs: number,
): { marks: readonly Mark[]; count: number } {
  const marks = entries.flatMap(marksOfEntry);
  let count = marks.length;
  for (const event of events) {
    if (count < marksMax) marks.push(markOfTraceEvent(event, originNs));
    count++;
  }
  return { marks: marks.toSorted((a, b) => a.timeUs - b.timeUs).slice(0, marksMax), count };
}

/**
 * Converts a trace event. Its remaining fields become the description: `generation 4, reason "…"`.
 * With `timestampOriginUs`, timestamps in it are shown as times of the run.
 */
export function markOfTraceEvent(
  traced: Traced,
  originNs: number,
  timestampOriginUs?: number,
): Mark {
  const { node, timeNs, event } = traced;
  const label = eventLabels.get(event);
  return {
    timeUs: toUs(Number(timeNs) - originNs),
    node: textOfLine(String(node), 40),
    event: textOfLine(event, 80),
    description: withRunTimes(textOfFields(ownFieldsOf(traced)), timestampOriginUs),
    ...(isObserved(traced) && { seen: markSource(traced.seen) }),
    ...(label?.role === undefined
      ? {}
      : { role: { change: label.role, description: label.description } }),
  };
}

const markSource = (seen: Seen): MarkSource => ({
  source: textOfLine(sourceText(seen), 120),
  start: seen.start,
  ...(typeof seen.text === 'string' && { text: textOfLine(seen.text) }),
});

/**
 * Converts a history entry for an unexpected exit or a violated assertion; empty for any other. A
 * `node` field alone is not enough, because other entries use it for the version of Node.js.
 */
export function marksOfEntry(entry: Entry | undefined): Mark[] {
  const { node, ...details } = { ...(entry?.value as { node?: unknown } | null | undefined) };
  if (entry?.process !== phaseProcess || !nodeEvents.has(entry.f) || typeof node !== 'string')
    return [];
  return [
    {
      timeUs: toUs(entry.timeNs),
      node: textOfLine(node, 40),
      ...(entry.f === assertionFailed
        ? { event: 'violated:', description: textOfLine(String(fields(details)['message']), 200) }
        : { event: textOfLine(entry.f, 80), description: textOfFields(details) }),
    },
  ];
}

const textOfFields = (values: object): string =>
  Object.entries(values)
    .map(([name, value]) => `${textOfLine(name, 40)} ${textOfValue(value)}`)
    .join(', ');
