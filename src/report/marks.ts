/**
 * Trace events that are shown in the timeline along with the operations: starts, elections and
 * refusals of nodes, and their unexpected exits.
 */
import { eventLabels, eventsShownIn } from '../../nodes/patterns/registry.ts';
import { assertionFailed } from '../core/model/assertions.ts';
import { fields } from '../core/data/fields.ts';
import { type Entry, phaseProcess } from '../core/history/entry.ts';
import { withRunTimes } from '../core/text/timestamps.ts';
import type { Trace, Traced } from '../core/model/trace.ts';
import { toUs } from './micros.ts';
import { textOfLine, textOfValue } from './text-table.ts';
import type { Mark } from './time-model.ts';

const marksMax = 3000;

/** The history's event for a node that exited by itself. */
export const nodeExited = 'node-exited';

const ofNodes = new Set([nodeExited, assertionFailed]);

/** The first ones, up to a limit, and the total number. */
export function marksOf(
  trace: Trace,
  entries: readonly Entry[],
  originNs: number,
): { marks: readonly Mark[]; count: number } {
  const marks = entries.flatMap(runMarkOf);
  let count = marks.length;
  for (const event of trace.of(...eventsShownIn('timeline')))
    if (count++ < marksMax) marks.push(markOf(event, originNs));
  return { marks: marks.toSorted((a, b) => a.timeUs - b.timeUs).slice(0, marksMax), count };
}

/** `generation 4, reason "…"`: every field except those that a mark shows separately. */
export function markOf(traced: Traced, originNs: number, timestampOriginUs?: number): Mark {
  const { node, number: _, timeNs, event, ...rest } = traced;
  const label = eventLabels.get(event);
  return {
    timeUs: toUs(Number(timeNs) - originNs),
    node: textOfLine(String(node), 40),
    event: textOfLine(event, 80),
    description: withRunTimes(textOfFields(rest), timestampOriginUs),
    ...(label?.role === undefined
      ? {}
      : { role: { change: label.role, description: label.description } }),
  };
}

/**
 * The unexpected exit of a node, or its violated assertion. Other marks of a run may also have a
 * field `node`, with the version of Node.
 */
export function runMarkOf(entry: Entry | undefined): Mark[] {
  const { node, ...rest } = { ...(entry?.value as { node?: unknown } | null | undefined) };
  if (entry?.process !== phaseProcess || !ofNodes.has(entry.f) || typeof node !== 'string')
    return [];
  return [
    {
      timeUs: toUs(entry.timeNs),
      node: textOfLine(node, 40),
      ...(entry.f === assertionFailed
        ? { event: 'violated:', description: textOfLine(String(fields(rest)['message']), 200) }
        : { event: textOfLine(entry.f, 80), description: textOfFields(rest) }),
    },
  ];
}

const textOfFields = (values: object): string =>
  Object.entries(values)
    .map(([name, value]) => `${textOfLine(name, 40)} ${textOfValue(value)}`)
    .join(', ');
