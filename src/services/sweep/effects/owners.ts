/**
 * Finds the actions that items belong to, by the first of these that applies to their location:
 *
 * 1. A header names the action, or a slot holds nothing but action ids. The ids of a sweep have
 *    gaps, so a serial number, which has none, cannot pass for one.
 * 2. A foreign key, or a random word such as a UUID, refers to a row that has an owner.
 * 3. A slot that is named after such a row's table holds its key. That is a guess.
 */
import type { ItemList, Item, ValueToken } from './items.ts';
import { nounStem, referenceStem } from '../../../core/text/inflection.ts';

/** The ids and the keys of all actions so far. */
export interface IssuedValues {
  readonly ids: ReadonlySet<string>;
  readonly keys: ReadonlySet<string>;
}

export interface Ownership {
  /** For each action: its items, with the value by which each was recognised. */
  readonly byId: Map<number, { readonly item: Item; readonly via: string }[]>;
  readonly isGuess: boolean;
}

export interface Owners {
  readonly byCollection: ReadonlyMap<ItemList, Ownership>;
  /** For each table that has owners: the owner of each key. */
  readonly byKey: ReadonlyMap<string, ReadonlyMap<string, number>>;
  /** The owners of the random words in those tables. */
  readonly byWord: ReadonlyMap<string, number>;
}

/** A slot needs this many different ids, and at most this share of other numbers. */
const slotIdsMin = 10;
const foreignShareMax = 0.02;
/** References are followed this far: an order, its shipment, and that shipment's label. */
const referenceDepth = 2;

export function ownersOf(collections: readonly ItemList[], issued: IssuedValues): Owners {
  const byCollection = new Map<ItemList, Ownership>();
  const byKey = new Map<string, Map<string, number>>();
  const byWord = new Map<string, number>();
  const owners = { byCollection, byKey, byWord };
  for (let depth = 0; depth <= referenceDepth; depth++) {
    const found = collections
      .filter((each) => !byCollection.has(each))
      .map((each) => [each, depth === 0 ? byIds(each, issued) : byRows(each, owners)] as const);
    for (const [collection, ownership] of found) {
      if (ownership.byId.size === 0) continue;
      byCollection.set(collection, ownership);
      if (collection.table && !ownership.isGuess)
        byKey.set(collection.table.id, indexRows(collection, ownership, byWord));
    }
  }
  return owners;
}

/** The integers of each slot. */
export function valuesBySlot(items: readonly Item[]): Map<string, Set<string>> {
  const slots = new Map<string, Set<string>>();
  for (const { tokens } of items)
    for (const { slot, value, isRandom } of tokens) {
      if (isRandom) continue;
      if (!slots.has(slot)) slots.set(slot, new Set());
      slots.get(slot)!.add(value);
    }
  return slots;
}

/** Keys count as neither ids nor other numbers, because `prepare` may store them beside ids. */
export function holdsIds(
  values: ReadonlySet<string>,
  issued: IssuedValues,
  idsMin: number,
): boolean {
  let idCount = 0;
  let foreignCount = 0;
  for (const value of values) {
    if (issued.keys.has(value)) continue;
    if (issued.ids.has(value)) idCount += 1;
    else foreignCount += 1;
  }
  return idCount >= idsMin && foreignCount <= foreignShareMax * idCount;
}

function byIds({ items }: ItemList, issued: IssuedValues): Ownership {
  const byId: Ownership['byId'] = new Map();
  const slots = [...valuesBySlot(items)]
    .filter(([, values]) => holdsIds(values, issued, slotIdsMin))
    .toSorted(([, a], [, b]) => b.size - a.size);
  // An id counts only in the fullest slot that has it. Other slots repeat it, or refer to it.
  const slotOf = (value: string): string | undefined =>
    slots.find(([, values]) => values.has(value))?.[0];
  for (const item of items) {
    const values = item.tokens
      .filter(({ slot, value }) => issued.ids.has(value) && slotOf(value) === slot)
      .map(({ value }) => value);
    const tag = item.request?.action;
    if (values.length === 0 && tag !== undefined) values.push(String(tag));
    // A list of several ids may hold one twice. A text may just mention its id twice.
    for (const value of new Set(values).size > 1 ? values : values.slice(0, 1))
      addOwner(byId, Number(value), item, value);
  }
  return { byId, isGuess: false };
}

function byRows({ items, table }: ItemList, { byKey, byWord, byCollection }: Owners): Ownership {
  const exactly = (token: ValueToken): number | undefined =>
    token.isRandom
      ? byWord.get(token.value)
      : byKey.get(table?.references.get(token.column) ?? '')?.get(token.value);
  const exact = ownedBy(items, exactly);
  if (exact.size > 0) return { byId: exact, isGuess: false };
  const keysByStem = new Map<string, ReadonlyMap<string, number> | undefined>();
  for (const { location, table: owned } of byCollection.keys())
    if (owned) keysByStem.set(nounStem(location.label), byKey.get(owned.id));
  const byName = ({ slot, value }: ValueToken): number | undefined =>
    keysByStem.get(referenceStem(slot.trim().split(' ').at(-1)!))?.get(value);
  return { byId: ownedBy(items, byName), isGuess: true };
}

function ownedBy(
  items: readonly Item[],
  ownerOf: (token: ValueToken) => number | undefined,
): Ownership['byId'] {
  const byId: Ownership['byId'] = new Map();
  for (const item of items) {
    const seen = new Set<number>();
    for (const token of item.tokens) {
      const id = ownerOf(token);
      if (id === undefined || seen.has(id)) continue;
      seen.add(id);
      addOwner(byId, id, item, token.value);
    }
  }
  return byId;
}

function addOwner(byId: Ownership['byId'], id: number, item: Item, via: string): void {
  if (!byId.has(id)) byId.set(id, []);
  byId.get(id)!.push({ item, via });
}

/** Returns the owner of each key, and adds random keys to `byWord`. Shared rows have no owner. */
function indexRows(
  { table }: ItemList,
  { byId }: Ownership,
  byWord: Map<string, number>,
): Map<string, number> {
  const byKey = new Map<string, number>();
  const shared = new Set<string>();
  const keyTokens: ValueToken[] = [];
  for (const [id, owned] of byId)
    for (const { item } of owned) {
      const token = item.tokens.find(({ column }) => column === table!.key);
      if (token === undefined) continue;
      if ((byKey.get(token.value) ?? id) !== id) shared.add(token.value);
      byKey.set(token.value, id);
      keyTokens.push(token);
    }
  for (const value of shared) byKey.delete(value);
  for (const { value, isRandom } of keyTokens)
    if (isRandom && byKey.has(value)) byWord.set(value, byKey.get(value)!);
  return byKey;
}
