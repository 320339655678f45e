/** Reads the keys and values of the events that a rule judges. */
import { keyFieldsOf, type PlannedRule } from '../model/event-rules.ts';
import type { ObservedStamp } from '../model/observed.ts';
import type { Traced } from '../model/trace.ts';
import type { InvariantResult } from '../seams/invariant.ts';
import { nsPerSecond } from '../time.ts';

/** An event of a pattern, or one that the user has named. */
export type RuleEvent = ObservedStamp & { readonly event: string };

export type Violation = Extract<InvariantResult, { kind: 'violated' }>;

export function valueOf(event: RuleEvent, field: string): string | undefined {
  const value = Reflect.get(event, field) as string | number | undefined;
  return value === undefined ? undefined : String(value);
}

export const processOf = ({ node, seen }: ObservedStamp): string => `${node} ${seen.start}`;

/** With `isGeneral`, the key of an event that has none of the rule's fields. */
export function keyOf({ by }: PlannedRule, event: RuleEvent, isGeneral = false): string {
  const parts = by.map((name) => {
    if (name === 'node') return event.node;
    if (name === 'process') return processOf(event);
    return isGeneral ? undefined : valueOf(event, name);
  });
  return JSON.stringify(parts);
}

/** ` for slot 7`, or nothing if the key has no field. */
export function keyText(rule: PlannedRule, event: RuleEvent): string {
  const parts = keyFieldsOf(rule)
    .filter((field) => valueOf(event, field) !== undefined)
    .map((field) => `${field} ${valueOf(event, field)}`);
  return parts.length === 0 ? '' : ` for ${parts.join(' and ')}`;
}

/** Ends the description of a conflict that a crash may explain. */
export const crashDoubt = ({ node }: ObservedStamp): string =>
  `but ${node} may have crashed before it stored the first; if it logs that after its sync or at its reply, set \`logged\` in the event`;

export const secondsText = (durationNs: number): string =>
  `${(durationNs / nsPerSecond).toFixed(1)} s`;

/** The events as the evidence of a finding: each once, and the earliest first. */
export const evidenceOf = (...events: readonly ObservedStamp[]): Traced[] =>
  [...new Set(events)].toSorted((a, b) => a.timeNs - b.timeNs) as unknown as Traced[];
