/** Collects the effects that leave no row: calls of other services, and messages for queues. */
import { type Place, placeId, type PlaceTraits } from '../../../core/model/effects.ts';
import { hasKeyField } from '../../../core/protocols/http/call-identity.ts';
import { accessOf } from '../../../core/wire/access.ts';
import type { Exchange } from '../../../core/wire/exchange.ts';
import {
  type Cells,
  type Collection,
  type SeenRequest,
  type Sighting,
  sightingOf,
  withoutNumbers,
} from './sightings.ts';

interface SeenPlace extends Collection {
  traits: PlaceTraits;
  readonly sightings: Sighting[];
}

/** Routes with a name in them would each be a place, without end. */
const placesMax = 500;

export class SeenRequests {
  readonly #places = new Map<string, SeenPlace>();

  get collections(): Collection[] {
    return [...this.#places.values()];
  }

  /** `server` is the receiver's role. */
  addCall(exchange: Exchange, server: string): void {
    const { protocol, text, parameters } = exchange;
    const [path] = accessOf(protocol, text).writes;
    if (path === undefined) return;
    const [method, target = ''] = text.split(' ');
    const body = parameters.join(' ');
    // HTTP defines these methods as idempotent, and a key in the body is equal if the body is.
    const isRepeatable = /^(PUT|DELETE)$/.test(method!) || hasKeyField(`${target} ${body}`);
    const place = { kind: 'call', server, label: `${method} ${withoutNumbers(path)}` } as const;
    const idempotency = isRepeatable ? body : exchange.idempotency;
    this.#add(place, { target, body }, exchange, idempotency);
  }

  /** Takes any command of a key-value store, and keeps those that hand work on. */
  addMessage(exchange: Exchange, server: string): void {
    const { protocol, text } = exchange;
    const isPush = /^([LR]PUSH|XADD) /i.test(text);
    // Queue libraries add a job with a script, which gets its data as JSON. Other scripts may too.
    const mayBePush = /^S?PUBLISH /i.test(text) || /^(EVAL(SHA)?|FCALL) .*'\{"/is.test(text);
    if (!isPush && !mayBePush) return;
    const [key = text.split(' ')[1]!] = accessOf(protocol, text).writes;
    const place = { kind: 'message', server, label: withoutNumbers(key) } as const;
    // The first words are left out: a script is sent as its text once, and then as its digest.
    const values = text.slice(text.lastIndexOf(key) + key.length);
    const seen = this.#add(place, { values }, exchange, undefined);
    if (seen && !isPush) seen.traits = { ...seen.traits, isOptional: true };
  }

  /** Notes that some of the traffic to a role was not read. */
  markPartial(server: string): void {
    for (const seen of this.#places.values())
      if (seen.place.server === server) seen.traits = { ...seen.traits, isPartial: true };
  }

  #add(
    place: Place,
    cells: Cells,
    exchange: Exchange,
    idempotency: string | undefined,
  ): SeenPlace | undefined {
    const id = placeId(place);
    if (!this.#places.has(id) && this.#places.size < placesMax)
      this.#places.set(id, { place, traits: {}, sightings: [] });
    const seen = this.#places.get(id);
    if (seen === undefined) return undefined;
    const { from, action, result = '' } = exchange;
    const request = { from, action, idempotency, result, outcome: outcomeOf(exchange) };
    seen.sightings.push({ ...sightingOf(cells), request });
    // The readers cut a long request, which may be a batch with more ids.
    if (Object.values(cells).some((text) => text?.includes('…')))
      seen.traits = { ...seen.traits, isPartial: true };
    return seen;
  }
}

/** What the receiver did. Whether the sender got the response does not matter. */
function outcomeOf({ result, isError, replacedStatus }: Exchange): SeenRequest['outcome'] {
  if (replacedStatus !== undefined) return 'accepted';
  if (result === undefined) return 'in-doubt';
  return isError ? 'failed' : 'accepted';
}
