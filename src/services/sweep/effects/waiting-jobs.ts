/**
 * Looks for a job that could still finish an incomplete action: a row or a Redis value that names
 * the action or its row, and has a form that those of complete actions do not have. A finished job
 * that a queue keeps, and an entry of a cache, have the same form for both.
 *
 * A worker that is killed leaves its jobs locked, whether or not they have had their effect. So in
 * a table that is polled, only the actions of the calm step show the form of a finished job.
 */
import { stateOfValue } from './describe.ts';
import { holdsIds, type IssuedValues, type Owners, valuesBySlot } from './owners.ts';
import type { ItemList, Item, ValueToken } from './items.ts';

export interface WaitingJob {
  readonly id: number;
  readonly where: string;
}

export function waitingJobs(
  incomplete: ReadonlySet<number>,
  collections: readonly ItemList[],
  owners: Owners,
  issued: IssuedValues,
  showsFinishedForm: (collection: ItemList, id: number) => boolean = () => true,
): WaitingJob[] {
  const found = new Map<number, string>();
  for (const collection of collections) {
    const { location, items } = collection;
    const idSlots = [...valuesBySlot(items)].filter(([, all]) => holdsIds(all, issued, 1));
    const isIdSlot = new Set(idSlots.map(([slot]) => slot));
    // A number in a job's data may be the key of any table. A whole cell is the job's own number.
    const idsOf = ({ slot, value, isRandom, isEmbedded }: ValueToken): (number | undefined)[] => {
      if (isRandom) return [owners.byWord.get(value)];
      if (isIdSlot.has(slot)) return [Number(value)];
      const mayBeKey = isEmbedded || location.kind === 'message';
      return mayBeKey ? Array.from(owners.byKey.values(), (ids) => ids.get(value)) : [];
    };
    const formsOfComplete = new Set<string>();
    const candidates: [id: number, form: string][] = [];
    for (const item of items) {
      const ids = item.tokens.flatMap(idsOf).filter((id) => id !== undefined);
      const open = ids.filter((id) => incomplete.has(id));
      const isExample = ids.length > 0 && ids.every((id) => showsFinishedForm(collection, id));
      if (open.length === 0 && isExample) formsOfComplete.add(formOf(item));
      for (const id of open) candidates.push([id, formOf(item)]);
    }
    for (const [id, form] of candidates)
      if (!formsOfComplete.has(form)) found.set(id, `${location.label} at ${location.server}`);
  }
  return Array.from(found, ([id, where]) => ({ id, where }));
}

const formOf = ({ cells }: Item): string =>
  Object.entries(cells)
    .map(([column, value]) => `${column}=${stateOfValue(value)}`)
    .toSorted()
    .join();
