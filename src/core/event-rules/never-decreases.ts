/**
 * Judges that a number never decreases for a key. Two events are compared only if their order is
 * certain: they are lines of one stream, a restart lies between them, or the first had arrived
 * before the second can have been written.
 */
import { getOrAdd } from '../data/get-or-add.ts';
import type { ValueRule } from '../model/event-rules.ts';
import { precedes } from '../model/observed.ts';
import { type Caveat, type InvariantResult, violated } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { nsPerSecond } from '../time.ts';
import { evidenceOf, keyOf, keyText, numberIn, type RuleEvent, valueOf } from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';

interface Reading {
  readonly event: RuleEvent;
  readonly value: number | bigint;
}

/** A crash may take back a stream's newest values, so some older ones are kept, this far apart. */
const spacingNs = nsPerSecond / 2;
const readingsMax = 32;

export class NeverDecreases implements RuleJudge {
  readonly #rule: ValueRule;
  readonly #group: ObservedGroup;
  /** By key and stream, the lowest first. */
  readonly #readings = new Map<string, Map<string, Reading[]>>();
  #hasBegun: boolean;
  #caveat: Caveat | undefined;

  constructor(rule: ValueRule, group: ObservedGroup) {
    this.#rule = rule;
    this.#group = group;
    this.#hasBegun = rule.needsFirst !== true;
  }

  onEvent(event: RuleEvent): InvariantResult | undefined {
    const rule = this.#rule;
    const value = numberIn(valueOf(event, rule.field));
    this.#hasBegun ||= event.event === rule.events[0];
    if (value === undefined || !this.#hasBegun) return undefined;
    const key = keyOf(rule, event);
    // An event without the key's fields, such as a promise for all slots, binds every key.
    const keys = [...new Set([key, keyOf(rule, event, true)])];
    const earlier = keys.flatMap((each) => Array.from(this.#readings.get(each) ?? []));
    if (earlier.length > 0) this.#group.countCase();
    const stream = this.#group.streamOf(event);
    for (const [other, readings] of earlier) {
      if (readings.at(-1)!.value <= value) continue;
      const higher = readings.filter((each) => each.value > value).map((each) => each.event);
      const proof = other === stream ? higher.at(-1) : this.#bindingOf(higher, event);
      if (proof !== undefined)
        return violated(this.#describe(proof, event), evidenceOf(proof, event));
    }
    const streams = getOrAdd(this.#readings, key, () => new Map<string, Reading[]>());
    keep(
      getOrAdd(streams, stream, () => []),
      { event, value },
    );
    return undefined;
  }

  caveat(): Caveat | undefined {
    return this.#caveat;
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
        summary: `${this.#describe(last, later)}, but ${last.node} may have crashed before it stored the first`,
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
  if (older && newer && newer.event.timeNs - older.event.timeNs < spacingNs) readings.pop();
  readings.push(next);
  if (readings.length > readingsMax) readings.splice(1, 1);
}
