/**
 * Collects the effects that leave no row with an id: calls of other services, messages for queues,
 * and updates that add an id to a sum.
 */
import { type Location, locationId, type LocationTraits } from '../../../core/model/effects.ts';
import { protocolNamed } from '../../../wire/protocols/registry.ts';
import { accessOf, assignmentsOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { valuesOf } from '../../stories/wire/values.ts';
import { foundNoRow } from '../../../wire/results.ts';
import { isAddition } from '../../../sql/assignments.ts';
import type { OnCommit } from './commits.ts';
import {
  type Cells,
  type ItemList,
  type SeenRequest,
  type Item,
  itemFrom,
  withoutNumbers,
} from './items.ts';

interface SeenLocation extends ItemList {
  traits: LocationTraits;
  readonly items: Item[];
}

/** Routes with a name in them would each be a location, without end. */
const locationsMax = 500;
const rowCell = 'row';

export class SeenRequests {
  readonly #locations = new Map<string, SeenLocation>();

  get collections(): ItemList[] {
    return [...this.#locations.values()];
  }

  /** `server` is the receiver's role. */
  addCall(exchange: Exchange, server: string): void {
    const { protocol, text, parameters } = exchange;
    const [path] = accessOf(protocol, text).writes;
    if (path === undefined) return;
    const [method, target = ''] = text.split(' ');
    const body = parameters.join(' ');
    const isRepeatable = protocolNamed(protocol!).isRepeatable?.(exchange) === true;
    const location = { kind: 'call', server, label: `${method} ${withoutNumbers(path)}` } as const;
    const idempotency = isRepeatable ? body : exchange.idempotency;
    this.#add(location, { target, body }, exchange, idempotency);
  }

  /** Takes any command of a key-value store, and keeps those that hand work on. */
  addMessage(exchange: Exchange, server: string): void {
    const { protocol, text } = exchange;
    const isPush = /^([LR]PUSH|XADD) /i.test(text);
    // Queue libraries add a job with a script, which gets its data as JSON. Other scripts may too.
    const mayBePush = /^S?PUBLISH /i.test(text) || /^(EVAL(SHA)?|FCALL) .*'\{"/is.test(text);
    if (!isPush && !mayBePush) return;
    const [key = text.split(' ')[1]!] = accessOf(protocol, text).writes;
    const location = { kind: 'message', server, label: withoutNumbers(key) } as const;
    // The first words are left out: a script is sent as its text once, and then as its digest.
    const values = text.slice(text.lastIndexOf(key) + key.length);
    const seen = this.#add(location, { values }, exchange, undefined);
    if (seen && !isPush) seen.traits = { ...seen.traits, isOptional: true };
  }

  /** Takes any SQL statement. For one like `SET n = n + 17`, returns what to do at its commit. */
  addUpdate(exchange: Exchange, server: string): OnCommit | undefined {
    const { protocol, text, isError } = exchange;
    const { assigns, writes } = accessOf(protocol, text);
    if (assigns === undefined || writes.length > 1 || isError || foundNoRow(exchange.result))
      return undefined;
    const column = assignmentsOf(exchange).find(isAddition)?.column;
    if (column === undefined) return undefined;
    // The values that are compared or assigned have a column, and an operand of the sum has none.
    const { sent, rows } = valuesOf(exchange);
    const cells = {
      amount: sent.flatMap(([name, value]) => (name === '' ? value : [])).join(' '),
      // Hidden from the search for ids, because an id in a condition only names the row.
      [rowCell]: `${withoutNumbers(text)} ${rows.join()}`,
    };
    const location = { kind: 'update', server, label: `${writes[0]}.${column}` } as const;
    return (isCertain) => {
      const { result: _, ...unfinished } = exchange;
      this.#add(location, cells, isCertain ? exchange : unfinished, undefined);
    };
  }

  /** Notes that some of the traffic to a role was not read. */
  markPartial(server: string): void {
    for (const seen of this.#locations.values())
      if (seen.location.server === server) seen.traits = { ...seen.traits, isPartial: true };
  }

  #add(
    location: Location,
    cells: Cells,
    exchange: Exchange,
    idempotency: string | undefined,
  ): SeenLocation | undefined {
    const id = locationId(location);
    if (!this.#locations.has(id) && this.#locations.size < locationsMax)
      this.#locations.set(id, { location, traits: {}, items: [] });
    const seen = this.#locations.get(id);
    if (seen === undefined) return undefined;
    const { from, action, result = '' } = exchange;
    const request = { from, action, idempotency, result, outcome: outcomeOf(exchange) };
    const item = { ...itemFrom(cells, (column) => column !== rowCell), request };
    seen.items.push(item);
    // The readers cut a long request. If it is a batch, it may have more ids.
    if (Object.values(cells).some((text) => text?.includes('…')) && isBatch(item))
      seen.traits = { ...seen.traits, isPartial: true };
    return seen;
  }
}

const isBatch = ({ tokens }: Item): boolean =>
  new Set(tokens.map(({ slot }) => slot)).size < tokens.length;

/** What the receiver did. Whether the sender got the response does not matter. */
function outcomeOf({ result, isError, replacedStatus }: Exchange): SeenRequest['outcome'] {
  if (replacedStatus !== undefined) return 'accepted';
  if (result === undefined) return 'unconfirmed';
  return isError ? 'failed' : 'accepted';
}
