/** Applies one matcher of a system's `events` to lines, as text or as JSON. */
import { types } from 'node:util';
import type { EventFields, EventMatcher } from '../../core/model/system-events.ts';
import type { LoggedLine } from '../../core/seams/events.ts';
import type { FieldValues } from './event-fields.ts';
import { jsonMember, primitiveText } from './log-line.ts';

export type LineMatcher = Exclude<EventMatcher, { readonly file: string }>;

type Groups = Readonly<Record<string, string>>;

/** The values of the event's fields; undefined if the line does not match. */
export function matchLine(matcher: LineMatcher, line: LoggedLine): FieldValues | undefined {
  const groups =
    'log' in matcher ? matchText(matcher.log, line.text) : matchJson(matcher.json, line);
  if (groups === undefined) return undefined;
  const json = 'json' in matcher ? line.json : undefined;
  return (field) => valueOf(matcher.fields?.[field] ?? { from: field }, groups, json);
}

/** The names of the groups in the matcher's regular expressions. */
export function groupNamesOf(matcher: LineMatcher): readonly string[] {
  const patterns = 'log' in matcher ? [matcher.log] : Object.values(matcher.json);
  // The empty alternative always matches, and a match lists every group.
  return patterns
    .filter((pattern) => types.isRegExp(pattern))
    .flatMap(({ source, flags }) =>
      Object.keys(new RegExp(`${source}|`, flags).exec('')!.groups ?? {}),
    );
}

function matchText(pattern: RegExp | string, text: string): Groups | undefined {
  if (typeof pattern === 'string') return text.includes(pattern) ? {} : undefined;
  // With the flag `g`, a search would begin where the last one ended.
  pattern.lastIndex = 0;
  const match = pattern.exec(text);
  return match === null ? undefined : (match.groups ?? {});
}

function matchJson(
  members: Readonly<Record<string, unknown>>,
  { json }: LoggedLine,
): Groups | undefined {
  if (json === undefined) return undefined;
  const groups = {};
  for (const [name, expected] of Object.entries(members)) {
    const text = primitiveText(jsonMember(json, name));
    if (text === undefined) return undefined;
    if (types.isRegExp(expected)) {
      const found = matchText(expected, text);
      if (found === undefined) return undefined;
      Object.assign(groups, found);
    } else if (text !== primitiveText(expected)) return undefined;
  }
  return groups;
}

function valueOf(rule: EventFields[string], groups: Groups, json: LoggedLine['json']): unknown {
  if (typeof rule === 'function') return rule({ ...membersAsText(json), ...groups });
  if (typeof rule !== 'object') return rule;
  const value = jsonMember(groups, rule.from) ?? jsonMember(json, rule.from);
  const text = primitiveText(value);
  return rule.radix === undefined || text === undefined ? value : wholeNumberFrom(text, rule.radix);
}

const membersAsText = (json: LoggedLine['json'] = {}): Groups =>
  Object.fromEntries(
    Object.entries(json).map(([name, value]) => [
      name,
      primitiveText(value) ?? JSON.stringify(value),
    ]),
  );

const digitsMax = 256;

/** `parseInt` would round a 64-bit id, and stop silently at a wrong digit. */
function wholeNumberFrom(text: string, radix: number): bigint {
  const bare = radix === 16 ? text.replace(/^0x/i, '') : text;
  const digits = Array.from(bare, (digit) => Number.parseInt(digit, radix));
  if (digits.length === 0 || digits.length > digitsMax || digits.some(Number.isNaN))
    throw new Error(`a field is not a number of radix ${radix}`);
  return digits.reduce((sum, digit) => sum * BigInt(radix) + BigInt(digit), 0n);
}
