/**
 * Judges that whatever begins also ends. A missing line proves that only once dsp has waited for it
 * without any fault, and only if no crash and no buffer can have swallowed it.
 */
import type { CompletionRule } from '../model/event-rules.ts';
import type { NodeId } from '../model/ids.ts';
import { type ObservedStamp, precedes } from '../model/observed.ts';
import { type Caveat, type InvariantResult, stalled } from '../seams/invariant.ts';
import type { ObservedGroup } from '../seams/observed-invariant.ts';
import { KeptEvents, limitCaveat, openKeysMax } from './kept-events.ts';
import {
  evidenceOf,
  keyOf,
  keyText,
  processOf,
  type RuleEvent,
  secondsText,
} from './rule-event.ts';
import type { RuleJudge } from './rule-judge.ts';

export class EveryGets implements RuleJudge {
  readonly #rule: CompletionRule;
  readonly #group: ObservedGroup;
  /** By key. */
  readonly #open = new Map<string, RuleEvent>();
  readonly #lastEnds = new KeptEvents<RuleEvent>({
    toEvents: (end) => [withoutContent(end)],
    fromEvents: ([end]) => end!,
  });
  /** By process. */
  readonly #lastEvents = new Map<string, RuleEvent>();
  #firstEnd: RuleEvent | undefined;
  #isFull = false;
  #undecided: Caveat | undefined;

  constructor(rule: CompletionRule, group: ObservedGroup) {
    this.#rule = rule;
    this.#group = group;
  }

  onEvent(event: RuleEvent): undefined {
    const key = keyOf(this.#rule, event);
    this.#lastEvents.set(processOf(event), event);
    if (event.event !== this.#rule.begun) {
      if (this.#open.delete(key)) this.#group.countCase();
      this.#lastEnds.set(key, event);
      this.#firstEnd ??= event;
      return;
    }
    // Another node's line may overtake this one, and may answer a repeated request in advance.
    const end = this.#lastEnds.get(key);
    if (end !== undefined && !(end.node === event.node && precedes(end, event)))
      this.#group.countCase();
    else if (!this.#open.has(key)) this.#await(key, event);
  }

  isPending(sinceNs: number): boolean {
    return this.#owed(sinceNs).length > 0;
  }

  busyNodes(): readonly NodeId[] {
    const running = this.#open.values().filter((each) => this.#group.conditions.isRunning(each));
    return [...new Set(running.map(({ node }) => node))];
  }

  onOverdue(wait: ObservedStamp): InvariantResult | undefined {
    const { timeNs, seen } = wait;
    const owed = this.#owed(seen.sinceNs);
    const [first] = owed;
    if (first === undefined) return undefined;
    for (const each of owed) this.#open.delete(keyOf(this.#rule, each));
    const waitedNs = timeNs - seen.sinceNs;
    const others = owed.length > 1 ? `, nor did ${owed.length - 1} more` : '';
    const summary = `${this.#describe(first)} within ${secondsText(waitedNs)} without a fault${others}`;
    const end = this.#firstEnd;
    if (end !== undefined && this.#group.conditions.lagNs(end) < waitedNs)
      return stalled(summary, evidenceOf(first, wait));
    const advice =
      end === undefined
        ? 'no such line was ever seen: check its matcher'
        : 'the line may wait in a buffer: flush each line';
    this.#undecided ??= {
      summary: `${summary}, but ${advice}`,
      events: evidenceOf(first),
      isUndecided: true,
    };
    return undefined;
  }

  caveat(): Caveat | undefined {
    if (this.#isFull) return limitCaveat(openKeysMax, 'keys that have begun and not ended');
    if (this.#lastEnds.isFull) return this.#lastEnds.caveat();
    const lost = this.#open.values().find((each) => !this.#isOwed(each));
    if (this.#undecided !== undefined || lost === undefined) return this.#undecided;
    return {
      summary: `${this.#describe(lost)}, but a crash or a disk fault may have swallowed the line`,
      events: evidenceOf(lost),
    };
  }

  /** Once an end has been dropped, it may have been this key's. */
  #await(key: string, begun: RuleEvent): void {
    if (this.#open.size === openKeysMax) this.#isFull = true;
    else if (!this.#lastEnds.isFull) this.#open.set(key, begun);
  }

  #owed(sinceNs: number): RuleEvent[] {
    return [...this.#open.values()].filter((each) => each.timeNs <= sinceNs && this.#isOwed(each));
  }

  /** Whether every process that could have ended it would have shown that. */
  #isOwed(begun: RuleEvent): boolean {
    const group = this.#group;
    const { by } = this.#rule;
    if (by.includes('process') && !group.conditions.isRunning(begun)) return false;
    const isLocal = by.includes('node') || by.includes('process');
    return this.#lastEvents
      .values()
      .filter((last) => !isLocal || last.node === begun.node)
      .filter((last) => group.restartedNs(last) > group.conditions.earliestNs(begun))
      .every(
        (last) =>
          group.conditions.hasLoggedAll(last) &&
          group.allKeptData(begun, last) &&
          !group.writeMayHaveFailed(begun, last),
      );
  }

  #describe(begun: RuleEvent): string {
    const { ended } = this.#rule;
    return `${begun.event} at ${begun.node}${keyText(this.#rule, begun)} got no ${ended.join(' or ')}`;
  }
}

/** An end is never quoted, so only its position counts. */
function withoutContent({ node, number, timeNs, event, seen: all }: RuleEvent): RuleEvent {
  const { text: _text, afterNs: _afterNs, ...seen } = all;
  return { node, number, timeNs, event, seen };
}
