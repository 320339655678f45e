/** Finds the events in the lines of one stream, during one start of a node. */
import { types } from 'node:util';
import { messageOf } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { LoggedWhen } from '../../core/model/system-events.ts';
import type { LoggedLine, MappingOutput } from '../../core/seams/events.ts';
import type { RoleDeclaration } from './declarations.ts';
import { DottedCounters } from './dotted-counters.ts';
import { type FieldValues, groupField, type ParsedEvent, parseEvent } from './event-fields.ts';
import { jsonMember, primitiveText } from './log-line.ts';
import { matchLine } from './matcher.ts';

/** A JSON line for dsp, one of the user's matchers, or a shipped mapping. */
export type EventOrigin = 'json' | 'matcher' | 'mapping';

export type LineReading = { readonly origin: EventOrigin } & (
  | { readonly event: ParsedEvent; readonly logged?: LoggedWhen | undefined }
  | { readonly problem: string }
);

type Declaration = Pick<RoleDeclaration, 'mapping' | 'traced' | 'memberId'> &
  Partial<Pick<RoleDeclaration, 'rules'>>;

type ReadEvent = (origin: EventOrigin, name: string, valueOf: FieldValues) => LineReading;

/** The returned function never throws: what is wrong with a line becomes a `problem`. */
export function eventFinder(
  { mapping, traced, memberId, rules }: Declaration,
  node: NodeId,
  identify: MappingOutput['identify'],
  counters = new DottedCounters(),
): (line: LoggedLine) => readonly LineReading[] {
  const read: ReadEvent = (origin, name, valueOf) => {
    try {
      const event = parseEvent(name, valueOf, rules);
      counters.check(event.fields, valueOf);
      return { origin, event };
    } catch (error) {
      return { origin, problem: messageOf(error) };
    }
  };
  let readings: LineReading[] = [];
  const map = mapping?.begin({
    node,
    identify,
    emit(name, fields, group) {
      const valueOf: FieldValues = (field) =>
        field === groupField ? group : jsonMember(fields, field);
      readings.push(read('mapping', name, valueOf));
    },
  });
  return (line) => {
    const id = types.isRegExp(memberId)
      ? primitiveText(matchLine({ log: memberId }, line)?.('id'))
      : undefined;
    if (id !== undefined) identify(id);
    readings = jsonReadings(line, traced, read);
    if (readings.length > 0) return readings;
    // The matchers of one event are adjacent, and only the first that matches counts.
    let matchedName: string | undefined;
    for (const { name, matcher } of traced) {
      const valueOf = name === matchedName ? undefined : matchLine(matcher, line);
      if (valueOf === undefined) continue;
      matchedName = name;
      readings.push({ ...read('matcher', name, valueOf), logged: matcher.logged });
    }
    try {
      map?.(line);
    } catch (error) {
      readings.push({ origin: 'mapping', problem: messageOf(error) });
    }
    return readings;
  };
}

/** Also matches a dictionary or object that Python or Node.js printed in its own notation. */
const marker = /[{,] ?["']?dsp["']? ?: ?["']|"dsp"\s*:\s*"/;

/** Reads `{"dsp":"leader-elected","generation":3}`. Other members, such as a time, are ignored. */
function jsonReadings(
  line: LoggedLine,
  traced: Declaration['traced'],
  read: ReadEvent,
): LineReading[] {
  if (!line.text.includes('dsp') || !marker.test(line.text)) return [];
  const { json } = line;
  if (json === undefined)
    return [{ origin: 'json', problem: 'the line does not end with a valid JSON object' }];
  const name = json['dsp'];
  // dsp records each start itself.
  if (typeof name !== 'string' || name === 'started') return [];
  // Such a line needs no matcher, but may have one to say when it is logged.
  const declared = traced.find(
    (each) => each.name === name && each.matcher.logged && matchLine(each.matcher, line),
  );
  return [{ ...read('json', name, (field) => json[field]), logged: declared?.matcher.logged }];
}
