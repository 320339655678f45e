/**
 * Combines the databases of a cluster into one `State`. An exploration uses it to see which rows an
 * execution of its requests changed, and to undo those changes before the next one.
 *
 * The work is done by stores, which each protocol implements in its folder of `src/wire/protocols`.
 * A SQL store has a ledger, whose deltas count the rows added and removed since the last
 * checkpoint. This module forwards each call to all stores, gives their tables unique names, and
 * turns their errors into `Unexplorable`, which makes the requests under test inconclusive.
 */
import assert from 'node:assert';
import { messageOf } from '../../../core/errors.ts';
import type { RowChange, TableShape } from '../../../core/model/explore.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import {
  type Delta,
  expandDeltas,
  type DataSegment,
} from '../../../wire/protocols/common/ledger.ts';
import { SchemaChanged, type Store, type Table } from '../../../wire/protocols/common/store.ts';
import { protocolOfUrl, restorableProtocols } from '../../../wire/protocols/registry.ts';
import { Unexplorable, type State } from '../seams.ts';

interface Server {
  readonly node: NodeId;
  /** Logs in as a superuser. */
  readonly url: string;
}

interface NodeStore {
  readonly node: NodeId;
  readonly store: Store;
}

/** Connects to the servers and starts tracking. Servers that cannot be restored are ignored. */
export async function openState(servers: readonly Server[]): Promise<State> {
  let { stores, names, tables, connections } = await track(servers);
  const forEachStore = async (work: (store: Store) => Promise<void> | void): Promise<void> => {
    for (const { node, store } of stores) await orUnexplorable(node, async () => work(store));
  };
  let addedCheckpoints = 0;
  return {
    get tables() {
      return tables;
    },
    nodes: [...new Set(stores.map(({ node }) => node))],
    async changes() {
      await forEachStore((store) => store.ledger && store.sync());
      const deltas = stores.flatMap(({ store }) => store.ledger?.deltas ?? []);
      return rowChanges(deltas, names);
    },
    reset: () => forEachStore((store) => store.reset()),
    async checkpoint() {
      await forEachStore((store) => store.sync());
      await forEachStore((store) => store.checkpoint());
      addedCheckpoints++;
    },
    async rollBack() {
      assert(addedCheckpoints-- > 0, 'the first checkpoint cannot be dropped');
      await forEachStore((store) => store.reset());
      await forEachStore((store) => store.dropCheckpoint());
    },
    async cut() {
      const parts: DataSegment[] = [];
      await forEachStore(async (store) => {
        await store.sync();
        parts.push(store.ledger?.cut() ?? (await store.cut!()));
      });
      addedCheckpoints = 0;
      return new JointSegment(parts);
    },
    async reopen() {
      await connections.disposeAsync();
      ({ stores, names, tables, connections } = await track(servers));
      addedCheckpoints = 0;
    },
    async isBlocked(node, session) {
      const store = stores.find((each) => each.node === node)?.store;
      return await orUnexplorable(node, async () => store?.isBlocked?.(session) ?? false);
    },
    async setPaused(node, session, isPaused) {
      for (const { store } of stores.filter((each) => each.node === node))
        await orUnexplorable(node, async () => store.setPaused?.(session, isPaused));
    },
    async kindsOfKeys(node, keys) {
      const store = stores.find((each) => each.node === node)?.store;
      // The keys of a server that is not tracked may hold anything.
      return await orUnexplorable(node, async () => store?.kindsOfKeys?.(keys) ?? ['collection']);
    },
    async lifetimesOfKeys(node, keys) {
      const store = stores.find((each) => each.node === node)?.store;
      return await orUnexplorable(node, async () => store?.lifetimesOfKeys?.(keys) ?? [Infinity]);
    },
    async expireKeys(node, keys, ms) {
      const store = stores.find((each) => each.node === node)?.store;
      await orUnexplorable(node, async () => store?.expireKeys?.(keys, ms));
    },
    [Symbol.asyncDispose]: () => connections.disposeAsync(),
  };
}

interface Tracking extends Pick<State, 'tables'> {
  readonly stores: readonly NodeStore[];
  readonly names: TableNames;
  readonly connections: AsyncDisposableStack;
}

async function track(servers: readonly Server[]): Promise<Tracking> {
  await using stack = new AsyncDisposableStack();
  const stores = await openAllStores(servers, stack);
  const names = uniqueTableNames(stores);
  const tables = Object.fromEntries(
    stores.flatMap(({ store }) => tableShapes(store.tables, names)),
  );
  // Opening has succeeded, so the connections now live until the state is disposed of.
  return { stores, names, tables, connections: stack.move() };
}

/** The segments of all stores, for one period. */
class JointSegment implements DataSegment {
  readonly #parts: readonly DataSegment[];

  constructor(parts: readonly DataSegment[]) {
    this.#parts = parts;
  }

  undo(): void {
    for (const part of this.#parts) part.undo();
  }

  redo(): void {
    for (const part of this.#parts) part.redo();
  }

  extend(next: this): void {
    for (const [index, part] of this.#parts.entries()) part.extend(next.#parts[index]!);
  }
}

/** Returns the stores in the registry's order, which is the order in which they are reset. */
async function openAllStores(
  servers: readonly Server[],
  stack: AsyncDisposableStack,
): Promise<NodeStore[]> {
  const stores: NodeStore[] = [];
  for (const protocol of restorableProtocols)
    for (const { node, url } of servers) {
      if (protocolOfUrl(url) !== protocol) continue;
      const { openStores } = await protocol.state.load();
      const opened = await orUnexplorable(node, () => openStores(url, stack));
      stores.push(...opened.map((store) => ({ node, store })));
    }
  return stores;
}

/** Runs `work` on a node's store, and rethrows any error as an `Unexplorable`. */
async function orUnexplorable<Result>(node: NodeId, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (cause) {
    if (cause instanceof SchemaChanged) throw new Unexplorable('schema-changed', cause.message);
    const message = `cannot track and restore the data of ${node}: ${messageOf(cause)}`;
    throw new Unexplorable('not-restored', message);
  }
}

type TableNames = ReadonlyMap<Table, string>;

/**
 * Gives each table its bare name. Tables that share a name are qualified with those of node,
 * database and schema in which they differ: `shop.users` and `billing.users`.
 */
function uniqueTableNames(stores: readonly NodeStore[]): TableNames {
  const tables = stores.flatMap(({ node, store }) =>
    store.tables.map((table) => {
      const [database, schema, bareName] = table.path;
      return { table, bareName, qualifiers: [node, database, schema] };
    }),
  );
  const names = new Map<Table, string>();
  for (const [bareName, namesakes] of Map.groupBy(tables, (each) => each.bareName)) {
    const differsAt = (index: number): boolean =>
      new Set(namesakes.map(({ qualifiers }) => qualifiers[index])).size > 1;
    for (const { table, qualifiers } of namesakes) {
      const needed = qualifiers.filter((qualifier, index) => qualifier && differsAt(index));
      names.set(table, [...needed, bareName].join('.'));
    }
  }
  return names;
}

/** Describes one store's tables by name. Their foreign keys then refer to names instead of ids. */
function tableShapes(tables: readonly Table[], names: TableNames): [string, TableShape][] {
  const nameById = new Map(tables.map((table) => [table.id, names.get(table)!]));
  return tables.map(({ id, key, times, generated, references }) => {
    const named = Object.entries(references).map(
      ([column, targetId]) => [column, nameById.get(targetId) ?? targetId] as const,
    );
    return [nameById.get(id)!, { key, times, generated, references: Object.fromEntries(named) }];
  });
}

const collator = new Intl.Collator('en', { numeric: true });

/**
 * Turns removed and added rows into changes, sorted by table and key. A removed and an added row
 * with the same primary key form one update. Rows without a primary key are never paired.
 */
function rowChanges(deltas: readonly Delta<Table>[], names: TableNames): RowChange[] {
  const changes = new Map<string, RowChange>();
  // `expandDeltas` lists each removed (-1) or added (1) row. A materialized view's delta has no
  // row.
  for (const delta of [...expandDeltas(deltas, -1), ...expandDeltas(deltas, 1)]) {
    const row = delta.row?.();
    if (row === undefined) continue;
    const table = names.get(delta.table)!;
    const key = delta.table.key.map((column) => row[column]);
    // Without a key, `changes.size` makes the id unique.
    const id = JSON.stringify([table, key.length > 0 ? key : [row, changes.size]]);
    const side = delta.count < 0 ? 'before' : 'after';
    changes.set(id, { table, ...changes.get(id), [side]: row });
  }
  return [...changes.keys()].toSorted(collator.compare).map((id) => changes.get(id)!);
}
