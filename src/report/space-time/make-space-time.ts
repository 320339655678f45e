/**
 * Builds the space-time diagram of one finding from the run's messages and traces. All lists are
 * bounded, and omitted items are counted.
 *
 * A mark is something that happened on one node at one time. Marks come from trace events, history
 * entries and faults, and each is drawn as an event on its node's lifeline (vertical line).
 */
import { eventsShownIn } from '../../../nodes/patterns/registry.ts';
import { clientsHost } from '../../core/model/ids.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { Trace } from '../../core/model/trace.ts';
import type { StoredMessage } from '../../store/messages.ts';
import { markOfTraceEvent, marksOfEntry } from '../marks.ts';
import { toUs } from '../micros.ts';
import type { ReportFault } from '../model.ts';
import { textOfLine } from '../text-table.ts';
import type { Mark, TimeRange } from '../time-model.ts';
import type { DrawnEvent, DrawnMessage, MessageKind, SpaceTime } from './model.ts';
import { drawnOutagesOf } from './outages.ts';
import { isRoutine } from './routine.ts';
import { evidenceWindow, nearestInTime, rangesOverlap } from './window.ts';
import { distinctEvents } from '../distinct-events.ts';

/**
 * The most messages in a diagram: about as many as a reader can follow. Routine ones, such as
 * heartbeats, have a separate limit of this size.
 */
export const messagesMax = 600;
const eventsMax = 300;
/** The most vertical lines in a diagram, including that of the clients. */
export const lifelinesMax = 24;

export interface SpaceTimeSources {
  readonly messages: readonly StoredMessage[];
  readonly trace: Trace;
  /** The history's entries of nemeses and phases. */
  readonly entries: readonly Entry[];
  readonly faults: readonly ReportFault[];
  /** The run's origin on the traces' clock. All other sources already count from the origin. */
  readonly originNs: number;
  readonly nodes: readonly string[];
}

export interface DiagramEvidence {
  /** The time of each piece of evidence. */
  readonly momentsUs: readonly number[];
  /** The marks that are part of the evidence. */
  readonly evidenceMarks: readonly Mark[];
}

/** Returns undefined if the evidence has no times, or no messages are close to it. */
export function spaceTimeOf(
  { momentsUs, evidenceMarks }: DiagramEvidence,
  sources: SpaceTimeSources,
): SpaceTime | undefined {
  const flights = sources.messages.map(toFlight);
  const range = evidenceWindow(momentsUs, flights);
  if (range === undefined) return undefined;
  const inRange = flights.filter((flight) => rangesOverlap(flight, range));
  const flightsToDraw = shownFlights(inRange, momentsUs);
  const marksInRange = marksIn(range, sources);
  const lifelines = lifelinesOf(sources.nodes, flightsToDraw, [...evidenceMarks, ...marksInRange]);
  const { kinds, messages } = drawnMessages(flightsToDraw, lifelines);
  const events = drawnEvents(evidenceMarks, marksInRange, lifelines, range);
  const shownEvents = nearestInTime(events, ({ timeUs }) => timeUs, momentsUs, eventsMax);
  return {
    range,
    lifelines,
    kinds,
    messages,
    events: shownEvents,
    outages: drawnOutagesOf(sources.entries, sources.trace, sources.originNs).filter(
      (outage) => rangesOverlap(outage, range) && lifelines.includes(outage.node),
    ),
    faults: sources.faults.flatMap((fault, i) =>
      fault.outcome !== 'skipped' && rangesOverlap(fault, range) ? [i] : [],
    ),
    leftOut: inRange.length - messages.length + events.length - shownEvents.length,
  };
}

/** Routine messages are limited separately, so that they do not displace the others. */
function shownFlights(flights: readonly Flight[], momentsUs: readonly number[]): Flight[] {
  const kept = [true, false].flatMap((routine) =>
    nearestInTime(
      flights.filter(({ message }) => isRoutine(message.kind) === routine),
      ({ startUs }) => startUs,
      momentsUs,
      messagesMax,
    ),
  );
  return kept.toSorted((a, b) => a.startUs - b.startUs);
}

/** A message with the period in which it was in flight. */
interface Flight extends TimeRange {
  readonly message: StoredMessage;
}

const toFlight = (message: StoredMessage): Flight => ({
  startUs: toUs(message.sentNs),
  endUs: toUs(message.arrivedNs ?? message.sentNs),
  message,
});

const moment = (us: number): TimeRange => ({ startUs: us, endUs: us });

/**
 * The marks within the range: trace events, exits and violated assertions, and the
 * effects of faults.
 */
function marksIn(range: TimeRange, { trace, entries, faults, originNs }: SpaceTimeSources): Mark[] {
  const isIn = (timeUs: number) => rangesOverlap(moment(timeUs), range);
  // Only the times of trace events do not yet count from the run's origin.
  const fromTrace = [...distinctEvents(trace.of(...eventsShownIn('diagrams')))]
    .filter(({ timeNs }) => isIn(toUs(timeNs - originNs)))
    .map((event) => markOfTraceEvent(event, originNs));
  const fromHistory = entries.filter(({ timeNs }) => isIn(toUs(timeNs))).flatMap(marksOfEntry);
  const fromFaults = faults
    .filter(({ startUs, outcome }) => outcome !== 'skipped' && isIn(startUs))
    .flatMap(marksOfFault);
  return [...fromTrace, ...fromHistory, ...fromFaults];
}

const marksOfFault = ({ family, startUs, effects = [] }: ReportFault): Mark[] =>
  effects.map(({ node, text }) => ({ timeUs: startUs, node, event: family, description: text }));

/** The clients, the plan's nodes, and other hosts of messages and events, up to a limit. */
function lifelinesOf(
  nodes: readonly string[],
  flights: readonly Flight[],
  marks: readonly Mark[],
): string[] {
  const others = [
    ...flights.flatMap(({ message }) => [nameOf(message.from), nameOf(message.to)]),
    ...marks.map(({ node }) => node),
  ];
  return [...new Set([clientsHost, ...nodes, ...others])].slice(0, lifelinesMax);
}

const nameOf = (host: string): string => textOfLine(host, 40);

function drawnMessages(
  flights: readonly Flight[],
  lifelines: readonly string[],
): { kinds: MessageKind[]; messages: DrawnMessage[] } {
  const counts = new Map<string, number>();
  const drawable = flights.filter(({ message: { from, to } }) =>
    [from, to].every((host) => lifelines.includes(nameOf(host))),
  );
  for (const { message } of drawable) counts.set(message.kind, (counts.get(message.kind) ?? 0) + 1);
  // Routine kinds last, then the most frequent first, then by name.
  const kinds = [...counts].toSorted(
    ([a, n], [b, m]) => Number(isRoutine(a)) - Number(isRoutine(b)) || m - n || (a < b ? -1 : 1),
  );
  const kindIndexes = new Map(kinds.map(([kind], index) => [kind, index]));
  return {
    kinds: kinds.map(([kind, count]) => ({
      name: textOfLine(kind, 60),
      count,
      routine: isRoutine(kind),
    })),
    messages: drawable.map(({ startUs, endUs, message: { from, to, kind, text, arrivedNs } }) => ({
      sentUs: startUs,
      arrivedUs: arrivedNs === null ? null : endUs,
      from: lifelines.indexOf(nameOf(from)),
      to: lifelines.indexOf(nameOf(to)),
      kind: kindIndexes.get(kind)!,
      text: textOfLine(text, 240),
    })),
  };
}

/** Turns marks into the diagram's events. A mark in both lists is drawn once, as evidence. */
function drawnEvents(
  evidenceMarks: readonly Mark[],
  marksInRange: readonly Mark[],
  lifelines: readonly string[],
  range: TimeRange,
): DrawnEvent[] {
  const evidenceKeys = new Set(evidenceMarks.map(identityOf));
  const others = marksInRange.filter((mark) => !evidenceKeys.has(identityOf(mark)));
  return [...evidenceMarks, ...others]
    .map((mark, i): DrawnEvent => {
      const lifeline = lifelines.indexOf(mark.node);
      const isEvidence = i < evidenceMarks.length;
      return Object.assign({ lifeline, evidence: isEvidence }, mark);
    })
    // Line 0 is the clients', which has no events, and -1 is a node without a line.
    .filter(({ timeUs, lifeline }) => lifeline > 0 && rangesOverlap(moment(timeUs), range))
    .toSorted((a, b) => a.timeUs - b.timeUs);
}

/** The evidence may cite another source's report of an observed event, with another time. */
const identityOf = ({ node, event, description, timeUs, seen }: Mark): string =>
  JSON.stringify([node, event, description, seen ? seen.start : timeUs]);
