/** The databases of a cluster as one state, which can be compared and restored. */
import assert from 'node:assert';
import { messageOf } from '../../core/errors.ts';
import type { Row, RowChange, TableShape } from '../../core/model/explore.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { SchemaChanged, type Store, type Table } from '../../core/protocols/common/store.ts';
import { protocolOfUrl, restorableProtocols } from '../../core/protocols/registry.ts';
import { Unexplorable, type State } from '../seams.ts';
import { copies, type Delta } from '../../core/protocols/common/ledger.ts';

interface Located {
  readonly node: NodeId;
  readonly store: Store;
}

/** The URLs are a superuser's. Servers of other kinds are left out of `nodes`. */
export async function openState(servers: readonly { node: NodeId; url: string }[]): Promise<State> {
  await using stack = new AsyncDisposableStack();
  const all: Located[] = [];
  for (const protocol of restorableProtocols)
    for (const { node, url } of servers.filter((each) => protocolOfUrl(each.url) === protocol)) {
      const { openStores } = await protocol.state.load();
      for (const store of await at(node, () => openStores(url, stack))) all.push({ node, store });
    }
  const names = tableNames(all);
  const each = async (work: (store: Store) => Promise<void> | void): Promise<void> => {
    for (const { node, store } of all) await at(node, async () => work(store));
  };
  let depth = 0;
  const connections = stack.move();
  return {
    tables: Object.fromEntries(all.flatMap(({ store }) => shapesOf(store.tables, names))),
    nodes: [...new Set(all.map(({ node }) => node))],
    async changes() {
      await each((store) => store.ledger && store.sync());
      const deltas = all.flatMap(({ store }) => store.ledger?.deltas ?? []);
      return rowChanges(deltas, names);
    },
    reset: () => each((store) => store.reset()),
    async checkpoint() {
      await each((store) => store.sync());
      await each((store) => store.checkpoint());
      depth++;
    },
    async rollBack() {
      assert(depth-- > 0, 'the first checkpoint cannot be dropped');
      await each((store) => store.reset());
      await each((store) => store.dropCheckpoint());
    },
    async isBlocked(node, session) {
      const store = all.find((located) => located.node === node)?.store;
      return await at(node, async () => store?.isBlocked?.(session) ?? false);
    },
    [Symbol.asyncDispose]: () => connections.disposeAsync(),
  };
}

async function at<Result>(node: NodeId, work: () => Promise<Result>): Promise<Result> {
  try {
    return await work();
  } catch (cause) {
    if (cause instanceof SchemaChanged) throw new Unexplorable('schema-changed', cause.message);
    const message = `cannot track and restore the data of ${node}: ${messageOf(cause)}`;
    throw new Unexplorable('not-restored', message);
  }
}

type Names = ReadonlyMap<Table, string>;

/** A name has those parts of the path in which its namesakes differ. */
function tableNames(all: readonly Located[]): Names {
  const tables = all.flatMap(({ node, store }) =>
    store.tables.map((table) => ({ table, scope: [node, ...table.path.slice(0, 2)] })),
  );
  const names = new Map<Table, string>();
  for (const [name, group] of Map.groupBy(tables, ({ table }) => table.path[2])) {
    const differs = [0, 1, 2].map((i) => new Set(group.map(({ scope }) => scope[i])).size > 1);
    for (const { table, scope } of group)
      names.set(table, [...scope.filter((part, i) => part && differs[i]), name].join('.'));
  }
  return names;
}

function shapesOf(tables: readonly Table[], names: Names): [string, TableShape][] {
  const byId = new Map(tables.map((table) => [table.id, names.get(table)!]));
  return tables.map(({ id, key, times, generated, references }) => {
    const named = Object.entries(references).map(
      ([from, to]) => [from, byId.get(to) ?? to] as const,
    );
    return [byId.get(id)!, { key, times, generated, references: Object.fromEntries(named) }];
  });
}

const collator = new Intl.Collator('en', { numeric: true });

/** Pairs the images that share a key. Sorted by table and key. */
function rowChanges(deltas: readonly Delta<Table>[], names: Names): RowChange[] {
  const changes = new Map<string, RowChange>();
  for (const delta of [...copies(deltas, -1), ...copies(deltas, 1)]) {
    const row: Row | undefined = delta.row?.();
    if (row === undefined) continue;
    const table = names.get(delta.table)!;
    const key = delta.table.key.map((column) => row[column]);
    const id = JSON.stringify([table, key.length > 0 ? key : [row, changes.size]]);
    changes.set(id, { table, ...changes.get(id), [delta.count < 0 ? 'before' : 'after']: row });
  }
  return [...changes.keys()].toSorted(collator.compare).map((id) => changes.get(id)!);
}
