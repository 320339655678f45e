/**
 * Judges that a number never decreases for a key. Two events are compared only if their order is
 * certain: they are lines of one stream, a restart lies between them, or the first had arrived
 * before the second can have been written.
 */
import type { ValueRule } from '../model/event-rules.ts';
import { isBinding, precedes } from '../model/observed.ts';
import type { Caveat } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { nsPerSecond } from '../time.ts';
import { KeptEvents } from './kept-events.ts';
import { isHigher, type LoggedNumber, type Notation, numberIn } from './numbers.ts';
import {
  crashDoubt,
  evidenceOf,
  keyOf,
  keyText,
  type RuleEvent,
  valueOf,
  type Violation,
} from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';

interface Reading {
  readonly event: RuleEvent;
  readonly value: LoggedNumber;
}

/** By stream, the lowest first. */
type Readings = Map<string, Reading[]>;

/** A crash may take back a stream's newest values, so some older ones are kept, this far apart. */
const spacingNs = nsPerSecond / 2;
const readingsMax = 32;

export class NeverDecreases implements RuleJudge {
  readonly #rule: ValueRule;
  readonly #group: ObservedGroup;
  readonly #notation: Notation;
  readonly #readings: KeptEvents<Readings>;
  #hasBegun: boolean;
  #caveat: Caveat | undefined;

  constructor(rule: ValueRule, group: ObservedGroup, notation: Notation) {
    this.#rule = rule;
    this.#group = group;
    this.#notation = notation;
    this.#hasBegun = rule.needsFirst !== true;
    this.#readings = new KeptEvents({
      toEvents: (streams) => [...streams.values()].flat().map(({ event }) => event),
      fromEvents: (events) =>
        Map.groupBy(
          events.map((event) => this.#readingOf(event)!),
          ({ event }) => group.streamOf(event),
        ),
    });
  }

  onEvent(event: RuleEvent): Violation | undefined {
    const rule = this.#rule;
    const next = this.#readingOf(event);
    this.#hasBegun ||= event.event === rule.events[0];
    if (next === undefined || !this.#hasBegun) return undefined;
    const key = keyOf(rule, event);
    const streams: Readings = this.#readings.get(key) ?? new Map();
    // An event without the key's fields, such as a promise for all slots, binds every key.
    const generalKey = keyOf(rule, event, true);
    const general = generalKey === key ? undefined : this.#readings.get(generalKey);
    const earlier = [...streams, ...(general ?? [])];
    if (earlier.length > 0) this.#group.countCase();
    const stream = this.#group.streamOf(event);
    const isAbove = ({ value }: Reading): boolean => isHigher(value, next.value);
    for (const [other, readings] of earlier) {
      if (!isAbove(readings.at(-1)!)) continue;
      const higher = readings.filter(isAbove).map((each) => each.event);
      const proof = other === stream ? higher.at(-1) : this.#bindingOf(higher, event);
      if (proof === undefined) continue;
      const summary = this.#describe(proof, event);
      return { kind: 'violated', summary, events: evidenceOf(proof, event) };
    }
    keep(
      streams.getOrInsertComputed(stream, () => []),
      next,
    );
    this.#readings.set(key, streams);
    return undefined;
  }

  caveat(): Caveat | undefined {
    return this.#readings.caveat() ?? this.#caveat;
  }

  #readingOf(event: RuleEvent): Reading | undefined {
    const value = numberIn(valueOf(event, this.#rule.field), this.#notation);
    return value && { event, value };
  }

  /** The last of another stream's events that `later` must not undercut. */
  #bindingOf(higher: readonly RuleEvent[], later: RuleEvent): RuleEvent | undefined {
    const group = this.#group;
    const { conditions } = group;
    const before = higher.filter(
      (each) => precedes(each, later) || each.timeNs < conditions.earliestNs(later),
    );
    const kept = before.filter(
      (each) =>
        (each.node === later.node
          ? group.nodeKeptData(each, later)
          : group.allKeptData(each, later)) && !group.writeMayHaveFailed(each, later),
    );
    const stored = kept.findLast((each) => conditions.hadTimeToStore(each));
    const last = kept.at(-1);
    if (stored === undefined && last !== undefined)
      this.#caveat ??= {
        summary: `${this.#describe(last, later)}, ${crashDoubt(last)}`,
        events: evidenceOf(last, later),
      };
    return stored;
  }

  #describe(earlier: RuleEvent, later: RuleEvent): string {
    const { field } = this.#rule;
    const first = `${earlier.node} logged ${earlier.event} with ${field} ${valueOf(earlier, field)}`;
    const isRestarted = earlier.node === later.node && earlier.seen.start !== later.seen.start;
    const who = earlier.node === later.node ? '' : `${later.node} logged `;
    const second = `${who}${later.event} with ${valueOf(later, field)}`;
    return `${field} went back${keyText(this.#rule, later)}: ${first}, and ${isRestarted ? 'after a restart' : 'later'} ${second}`;
  }
}

function keep(readings: Reading[], next: Reading): void {
  const [older, newer] = readings.slice(-2);
  if (older && newer) {
    const isClose = newer.event.timeNs - older.event.timeNs < spacingNs;
    if (isClose && (isBinding(next.event) || !isBinding(newer.event))) readings.pop();
  }
  readings.push(next);
  if (readings.length > readingsMax) readings.splice(1, 1);
}
