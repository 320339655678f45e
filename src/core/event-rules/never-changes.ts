/** Judges that a key has one value, in whatever order its events arrive. */
import type { ValueRule } from '../model/event-rules.ts';
import { isBinding } from '../model/observed.ts';
import { type Caveat, type InvariantResult, violated } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { KeptEvents } from './kept-events.ts';
import {
  crashDoubt,
  evidenceOf,
  keyOf,
  keyText,
  processOf,
  type RuleEvent,
  valueOf,
} from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';

export class NeverChanges implements RuleJudge {
  readonly #rule: ValueRule;
  readonly #group: ObservedGroup;
  /** Of each process that has the current value: its first binding event, or else its first. */
  readonly #witnesses = new KeptEvents<RuleEvent[]>({
    toEvents: (events) => events,
    fromEvents: (events) => events,
  });
  #caveat: Caveat | undefined;

  constructor(rule: ValueRule, group: ObservedGroup) {
    this.#rule = rule;
    this.#group = group;
  }

  onEvent(event: RuleEvent): InvariantResult | undefined {
    const { field } = this.#rule;
    const key = keyOf(this.#rule, event);
    const witnesses = this.#witnesses.get(key);
    if (witnesses === undefined) {
      this.#witnesses.set(key, [event]);
      return undefined;
    }
    this.#group.countCase();
    const own = witnesses.find((each) => processOf(each) === processOf(event));
    if (valueOf(witnesses[0]!, field) === valueOf(event, field)) {
      if (own === undefined || (isBinding(event) && !isBinding(own)))
        this.#witnesses.set(key, [...witnesses.filter((each) => each !== own), event]);
      return undefined;
    }
    const proof = own ?? this.#bindingOf(witnesses, event);
    if (proof !== undefined)
      return violated(this.#describe(proof, event), evidenceOf(proof, event));
    this.#witnesses.set(key, [event]);
    return undefined;
  }

  caveat(): Caveat | undefined {
    return this.#witnesses.caveat() ?? this.#caveat;
  }

  #bindingOf(witnesses: readonly RuleEvent[], other: RuleEvent): RuleEvent | undefined {
    const group = this.#group;
    const kept = witnesses.filter(
      (each) => group.allKeptData(each, other) && !group.writeMayHaveFailed(each, other),
    );
    const stored = kept.find((each) => group.conditions.hadTimeToStore(each));
    const [first] = kept;
    if (stored === undefined && first !== undefined)
      this.#caveat ??= {
        summary: `${this.#describe(first, other)}, ${crashDoubt(first)}`,
        events: evidenceOf(first, other),
      };
    return stored;
  }

  #describe(first: RuleEvent, other: RuleEvent): string {
    const { field } = this.#rule;
    const isRestarted = first.seen.start !== other.seen.start;
    const later = isRestarted ? 'after a restart' : 'later';
    const who = first.node === other.node ? later : other.node;
    return `${field} changed${keyText(this.#rule, other)}: ${first.node} logged ${valueOf(first, field)}, and ${who} ${valueOf(other, field)}`;
  }
}
