/**
 * Puts today's ids and tokens into recorded requests.
 *
 * Each live response is laid over the recorded one, which shows what each recorded value has
 * become. A later request that contains such a value gets the new one. Values that the client made
 * up stay as they are, which is right on a fresh database.
 */
import { LRUCache } from 'lru-cache';
import type { ResponseValue } from '../../core/model/traffic.ts';
import { nounStem } from '../../core/text/inflection.ts';
import type { TrafficRequest } from './messages.ts';
import { isIdName, nounOf } from './nouns.ts';
import { cookiePosition, isFromText, isNumericId, uniqueLengthMin } from './response-values.ts';
import { mapSlots, type RequestSlot, slotsOf } from './slots.ts';

/** What a recorded value has become, and which response has shown that. */
export interface ValueBinding<Source> {
  readonly live: ResponseValue;
  readonly source: Source;
  /** The response is that of a write, which is where new ids first appear. */
  readonly isFromWrite: boolean;
}

export interface Correlated<Source> {
  readonly request: TrafficRequest;
  readonly uses: readonly { readonly slot: RequestSlot; readonly binding: ValueBinding<Source> }[];
}

/** A request with the values of its response, as recorded or as just received. */
export interface ValuedExchange {
  readonly request: TrafficRequest;
  readonly values: readonly ResponseValue[];
}

const valuesMax = 20_000;

const isAmbiguous = (value: string): boolean =>
  isNumericId(value) && value.length < uniqueLengthMin;

export class ValueCorrelation<Source> {
  /** By recorded value. A small number has one binding for each noun, the latest last. */
  readonly #bindings = new LRUCache<string, readonly ValueBinding<Source>[]>({ max: valuesMax });
  /** The ids in the text of reads. A page has many, and any other binding takes precedence. */
  readonly #inPages = new LRUCache<string, ValueBinding<Source>>({ max: valuesMax });
  /** The long values that a request contained before any response did. */
  readonly #madeByClient = new LRUCache<string, true>({ max: valuesMax });

  apply(recorded: TrafficRequest): Correlated<Source> {
    const uses: { slot: RequestSlot; binding: ValueBinding<Source> }[] = [];
    const request = mapSlots(recorded, (slot) => {
      const binding = this.#bindingOf(slot);
      if (binding !== undefined) uses.push({ slot, binding });
      else if (!isAmbiguous(slot.value) && slot.value.length < 200)
        // A slice would keep the whole body in memory.
        this.#madeByClient.set(Buffer.from(slot.value).toString(), true);
      return binding?.live.value ?? slot.value;
    });
    return { request, uses };
  }

  learn(recorded: ValuedExchange, live: ValuedExchange, source: Source, isWrite: boolean): void {
    const byPosition = new Map(live.values.map((each) => [each.at, each]));
    // A list may come in another order. A value that is still in it has not changed.
    const byListAndValue = new Map(live.values.map((each) => [listAndValueOf(each), each]));
    for (const value of recorded.values) {
      const now = byListAndValue.get(listAndValueOf(value)) ?? byPosition.get(value.at);
      if (now !== undefined) this.#bind(value, { live: now, source, isFromWrite: isWrite });
    }
    this.#followCookies(recorded, live, source);
  }

  /** The first binding stays, because the response to a creation cannot be in another order. */
  #bind(recorded: ResponseValue, binding: ValueBinding<Source>): void {
    const { value, noun } = recorded;
    if (isFromText(recorded) && this.#inPages.get(value)) return;
    const known = this.#bindings.get(value) ?? [];
    if (!isAmbiguous(value)) {
      const isNew = known.length === 0 && !this.#madeByClient.get(value);
      if (!isNew) return;
      if (isFromText(recorded) && !binding.isFromWrite) this.#inPages.set(value, binding);
      else this.#bindings.set(value, [binding]);
    } else if (
      isNumericId(binding.live.value) &&
      !known.some(({ live }) => nounStem(live.noun) === nounStem(noun))
    )
      this.#bindings.set(value, [...known, { ...binding, live: { ...binding.live, noun } }]);
  }

  /** A service renews a cookie when its own clock says so, on one day and not on the other. */
  #followCookies(recorded: ValuedExchange, live: ValuedExchange, source: Source): void {
    const setIn = ({ values }: ValuedExchange, name: string): ResponseValue | undefined =>
      values.find(({ at }) => at === cookiePosition(name));
    const headersOnly = { ...recorded.request, target: '', body: Buffer.alloc(0) };
    for (const { name, value, part } of slotsOf(headersOnly)) {
      if (part !== 'cookie') continue;
      const renewedThen = setIn(recorded, name);
      const renewedNow = setIn(live, name);
      const sent = this.#bindings.get(value);
      if (renewedThen && !renewedNow && sent) this.#bindings.set(renewedThen.value, sent);
      const isOnlyNow = renewedNow && (renewedThen?.value ?? value) === value;
      if (isOnlyNow && renewedNow.value !== sent?.[0]?.live.value)
        this.#bindings.set(value, [{ live: renewedNow, source, isFromWrite: false }]);
    }
  }

  #bindingOf({ value, name, part }: RequestSlot): ValueBinding<Source> | undefined {
    if (!isAmbiguous(value)) return this.#bindings.get(value)?.[0] ?? this.#inPages.get(value);
    if (part === 'cookie') return undefined;
    const known = this.#bindings.get(value) ?? [];
    const noun = nounOf(name);
    const ofNoun = known.findLast(({ live }) => nounStem(live.noun) === noun);
    // A number in a field such as `quantity` is not an id, unless ids of that name exist.
    const isId = part === 'path' || isIdName(name);
    if (isId) return ofNoun ?? known.findLast(({ isFromWrite }) => isFromWrite);
    return ofNoun?.isFromWrite && noun !== '' ? ofNoun : undefined;
  }
}

/** All text of a response counts as one list. */
const listAndValueOf = (each: ResponseValue): string =>
  `${isFromText(each) ? 'text' : each.at.replace(/ #\d+$/, '')} ${each.value}`;
