/**
 * Judges that a number never decreases, if the user has not said what a dot in it means. A rule is
 * violated only if it is in both notations:
 *
 *   3.9, 3.10        correct ballots, or a decimal that went back: undecided
 *   3.9, 3.10, 3.9   goes back either way
 */
import type { ValueRule } from '../model/event-rules.ts';
import { type Caveat, type InvariantResult, violated } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { NeverDecreases } from './never-decreases.ts';
import { isCertainlyHigher, numberIn } from './numbers.ts';
import { type RuleEvent, valueOf, type Violation } from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';

const advice = "say which it is with `as: 'decimal'` or `as: 'parts'` in the rule";

export class EitherNotation implements RuleJudge {
  readonly #rule: ValueRule;
  readonly #group: ObservedGroup;
  readonly #decimal: NeverDecreases;
  /** Begins at the first dot, so that whole numbers are not kept twice. */
  #parts: NeverDecreases | undefined;
  #asDecimal: Violation | undefined;
  #inParts: Violation | undefined;
  #mayBeParts = true;
  /** A decimal is printed with a fixed width or without a last zero, so `3.10` suggests parts. */
  #hasTrailingZero = false;

  constructor(rule: ValueRule, group: ObservedGroup) {
    this.#rule = rule;
    this.#group = group;
    this.#decimal = new NeverDecreases(rule, group, 'decimal');
  }

  onEvent(event: RuleEvent): InvariantResult | undefined {
    this.#noteForm(valueOf(event, this.#rule.field) ?? '');
    this.#asDecimal ??= this.#decimal.onEvent(event);
    if (!this.#mayBeParts) return this.#asDecimal;
    this.#inParts ??= this.#parts?.onEvent(event);
    const asDecimal = this.#asDecimal;
    const inParts = this.#inParts;
    const certain = [asDecimal, inParts].find((each) => each && this.#isCertain(each));
    if (certain !== undefined || asDecimal === undefined || inParts === undefined) return certain;
    const summary = `${inParts.summary}; if these are decimals, ${asDecimal.summary}`;
    const events = [...new Set([...inParts.events, ...asDecimal.events])];
    return violated(
      summary,
      events.toSorted((a, b) => a.timeNs - b.timeNs),
    );
  }

  caveat(): Caveat | undefined {
    if (this.#asDecimal !== undefined) {
      const { summary, events } = this.#asDecimal;
      const doubt = `unless the dot separates two whole numbers; ${advice}`;
      return { summary: `${summary}, ${doubt}`, events, isUndecided: true };
    }
    const other = this.#decimal.caveat();
    if (!this.#mayBeParts || this.#inParts === undefined || other?.isUndecided) return other;
    const { summary, events } = this.#inParts;
    return {
      summary: `${summary}, unless these are decimals; ${advice}`,
      events,
      ...(this.#hasTrailingZero && { isUndecided: true }),
    };
  }

  #noteForm(text: string): void {
    if (!this.#mayBeParts || /^\d+$/.test(text)) return;
    this.#mayBeParts = numberIn(text, 'parts') !== undefined;
    this.#hasTrailingZero ||= /\.\d+0$/.test(text);
    if (text.includes('.'))
      this.#parts ??= new NeverDecreases(this.#rule, { ...this.#group, countCase() {} }, 'parts');
  }

  #isCertain({ events }: Violation): boolean {
    const [earlier, later] = events.map((each) => valueOf(each as RuleEvent, this.#rule.field));
    return isCertainlyHigher(earlier, later);
  }
}
