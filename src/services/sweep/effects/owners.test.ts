import { expect, test } from 'vitest';
import { actionLoad } from '../../actions/load.ts';
import { seededRandom } from '../../../core/random.ts';
import type { GeneratorContext } from '../../../core/seams/generator.ts';
import { EffectDescriber } from './describe.ts';
import { ownersOf } from './owners.ts';
import { binaryText, type Cells, type ItemList, itemFrom, tokensOf } from './items.ts';
import { TableUses } from './table-use.ts';
import { waitingJobs } from './waiting-jobs.ts';

/** The first ids of a sweep's load. */
function sweepIds(count: number): number[] {
  const mix = { actions: { order: () => {} } };
  let load = actionLoad(mix, seededRandom('1'), { replaceKey: (key) => key });
  return Array.from({ length: count }, () => {
    const step = load.step({ free: [0] } as unknown as GeneratorContext);
    if (step.kind !== 'operation') throw new Error('the load has ended');
    load = step.next;
    return step.operation.value as number;
  });
}

const ids = sweepIds(40);
const issued = { ids: new Set(ids.map(String)), keys: new Set(['1', '2', '3', '4', '5']) };
const uuid = (n: number): string => `0a1b2c3d-0000-4000-8000-${String(n).padStart(12, 'f')}`;

function tableOf(label: string, rows: readonly Cells[], references = {}): ItemList {
  return {
    location: { kind: 'row', server: 'db', label },
    traits: {},
    items: rows.map((cells) => itemFrom(cells)),
    table: {
      id: label,
      names: [label],
      key: 'id',
      references: new Map(Object.entries(references)),
      defaults: new Map(),
    },
  };
}

/** One row for each action. `n` is its serial number. */
const rowsOf = (cells: (id: number, n: number) => Cells): Cells[] =>
  ids.map((id, index) => cells(id, index + 1));
const orders = tableOf(
  'orders',
  rowsOf((id, n) => ({ id: String(n), title: `order-${id}` })),
);

const ownersIn = (collection: ItemList, ...others: ItemList[]) =>
  ownersOf([collection, ...others], issued).byCollection.get(collection);

test.each([
  ['17', ['17']],
  ['17.00', ['17']],
  ['user17@example.org', ['17']],
  ['{"ref": 17, "at": "2026-01-02T03:04:05.678Z"}', ['17']],
  ['{1,2}', ['1', '2']],
  ['3.25 and a8f17c', []],
  [uuid(1), [uuid(1)]],
])('%s has the tokens %j', (text, values) => {
  expect(tokensOf('c', text).map(({ value }) => value)).toEqual(values);
});

test('finds ids inside text, and does not take a serial number or a key for one', () => {
  expect([...ownersIn(orders)!.byId.keys()]).toEqual(ids);
  const log = rowsOf((_, n) => ({ id: String(n), wallet: String(1 + (n % 5)) }));
  expect(ownersIn(tableOf('log', log))).toBeUndefined();
});

test('follows a foreign key and a UUID exactly, and a name as a guess', () => {
  const children = rowsOf((_, n) => ({ id: String(n), order_id: String(n) }));
  const linked = ownersIn(tableOf('lines', children, { order_id: 'orders' }), orders)!;
  expect([linked.isGuess, [...linked.byId.keys()]]).toEqual([false, ids]);
  expect(ownersIn(tableOf('lines', children), orders)!.isGuess).toBe(true);
  const users = tableOf(
    'users',
    rowsOf((id, n) => ({ id: uuid(n), name: `u${id}` })),
  );
  const events = tableOf(
    'events',
    rowsOf((_, n) => ({ data: `{"for":"${uuid(n)}"}` })),
  );
  expect(ownersIn(events, users)).toMatchObject({ isGuess: false, byId: { size: ids.length } });
});

test.each([
  ['deliveries', 'delivery_id', true],
  ['movies', 'movieId', true],
  ['addresses', 'address_id', true],
  ['address', 'address_id', true],
  ['order_batches', 'order_batch_ids', true],
  ['shelves', 'shelf_id', true],
  ['people', 'person_id', true],
  ['states', 'stat_id', undefined],
  ['deliveries', 'driver_id', undefined],
])('guesses that the keys of %s are in %s: %s', (table, column, isGuess) => {
  const parents = rowsOf((id, n) => ({ id: String(n), ref: String(id) }));
  const labels = rowsOf((_, n) => ({ [column]: String(n) }));
  expect(ownersIn(tableOf('labels', labels), tableOf(table, parents))?.isGuess).toBe(isGuess);
});

test.each([
  [uuid(1).replaceAll('-', ''), uuid(1), true],
  ['abcdefabcdef123456789012', '0xabcdefabcdef123456789012', true],
  ['0000000000000011', '17', false],
])('the binary key %s is the one token %s', (hex, value, isRandom) => {
  expect(tokensOf('id', binaryText(hex))).toMatchObject([{ value, isRandom }]);
});

test.each<[string, Cells, boolean]>([
  ['generated values', {}, true],
  ['a word', { kind: 'refund' }, false],
  ['a recipient', { person: '2' }, false],
  ['a missing time', { at: null }, false],
])('two rows that differ in %s are copies: %j %s', (_, change, hasCopies) => {
  const row = (id: number, n: number): Cells => ({
    id: String(n),
    ref: String(id),
    kind: 'charge',
    person: '1',
    at: `2026-01-02 03:04:${String(n).padStart(2, '0')}`,
  });
  const entries = tableOf('entries', [...rowsOf(row), { ...row(ids[20]!, 41), ...change }]);
  const owned = ownersIn(entries)!.byId.get(ids[20]!)!;
  const effect = new EffectDescriber(entries, new TableUses(), false).describe(owned);
  expect([effect.count, effect.hasCopies ?? false]).toEqual([2, hasCopies]);
});

test('records the states of a row, but not those of a secret column', () => {
  const users = tableOf(
    'users',
    rowsOf((id) => ({ name: `u${id}`, role: 'admin', password: 'demo' })),
  );
  const owned = ownersIn(users)!.byId.get(ids[20]!)!;
  const { state } = new EffectDescriber(users, new TableUses(), false).describe(owned);
  expect(state).toEqual({ name: 'a value', role: "'admin'" });
});

test.each([
  ['waiting', [{ id: ids[20], where: 'jobs at db' }]],
  ['done', []],
])('a job that is %s can finish its action: %j', (state, expected) => {
  const jobs = rowsOf((_, n) => ({ data: `{"row":${n}}`, state: n === 21 ? state : 'done' }));
  const owners = ownersOf([orders], issued);
  expect(waitingJobs(new Set([ids[20]!]), [tableOf('jobs', jobs)], owners, issued)).toEqual(
    expected,
  );
});

test('a locked job can finish its action, although that of a complete one looks the same', () => {
  const jobs = tableOf(
    'jobs',
    [20, 21].map((n) => ({ data: `{"row":${n}}`, state: 'locked' })),
  );
  const isOfCalmStep = (_jobs: unknown, id: number): boolean => id < ids[10]!;
  expect(
    waitingJobs(new Set([ids[20]!]), [jobs], ownersOf([orders], issued), issued, isOfCalmStep),
  ).toEqual([{ id: ids[20], where: 'jobs at db' }]);
});
