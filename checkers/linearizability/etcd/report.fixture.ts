/** Makes the files of etcd's robustness tests from a small store of its own, with failed writes. */

export interface Traffic {
  readonly requests: number;
  /** The share of writes that fail; half of those take effect. */
  readonly failing: number;
  /** How many requests before and after it a request may overlap. */
  readonly overlap: number;
  readonly keys: number;
  readonly seed: number;
}

interface Kept {
  readonly Key: string;
  readonly Value: { readonly Value: string };
  readonly ModRevision: number;
  readonly Version: number;
}

export interface EtcdRecord {
  readonly ClientId: number;
  readonly Input: object;
  readonly Call: number;
  readonly Output: {
    readonly Revision?: number;
    readonly Error?: string;
    readonly Range?: { KVs: Kept[] };
  };
  readonly Return: number;
}

export interface EtcdReport {
  readonly records: EtcdRecord[];
  readonly events: object[];
}

export function etcdReport({ requests, failing, overlap, keys, seed }: Traffic): EtcdReport {
  let state = seed;
  const below = (count: number): number =>
    Math.floor(((state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0) / 2 ** 32) * count);
  const store = smallStore();
  const records: EtcdRecord[] = [];
  for (let at = 0; at < requests; at++) {
    const Key = `/p/${below(keys)}`;
    const [Input, apply] = requestOf(store, below(10), Key, `v${at}`, 1 + below(2), below(2) === 0);
    const isFailed = below(1000) < 1000 * failing && !('Range' in Input);
    const output = isFailed && below(2) === 0 ? undefined : apply();
    const Output =
      isFailed || output === undefined ? { Error: 'context deadline exceeded' } : output;
    const Call = 10 * (at + overlap - below(overlap + 1));
    const Return = 10 * (at + overlap + below(overlap + 1)) + 5;
    records.push({ ClientId: at, Input, Call, Output, Return });
  }
  return { records, events: store.events };
}

/** The operations, followed by one watch of all events. */
export const textOf = ({ records, events }: EtcdReport): string =>
  [...records, { Request: { Key: '' }, Responses: [{ Events: events }] }]
    .map((record) => `${JSON.stringify(record)}\n`)
    .join('');

function smallStore() {
  const rows = new Map<string, Kept>();
  const leaseOf = new Map<string, number>();
  const store = {
    rows,
    leaseOf,
    leases: new Set<number>(),
    events: [] as object[],
    revision: 1,
    put(Key: string, value: string, lease: number): void {
      const Value = { Value: value };
      const Revision = ++store.revision;
      rows.set(Key, {
        Key,
        Value,
        ModRevision: Revision,
        Version: (rows.get(Key)?.Version ?? 0) + 1,
      });
      leaseOf.set(Key, lease);
      store.events.push({ Type: 'put-operation', Key, Value, Revision });
    },
    remove(keys: readonly string[]): number {
      const present = keys.filter((key) => rows.delete(key));
      if (present.length > 0) store.revision++;
      for (const Key of present)
        store.events.push({ Type: 'delete-operation', Key, Revision: store.revision });
      return present.length;
    },
  };
  return store;
}

type Request = [input: object, apply: () => EtcdRecord['Output'] | undefined];

function requestOf(
  store: ReturnType<typeof smallStore>,
  kind: number,
  Key: string,
  value: string,
  lease: number,
  isHalf: boolean,
): Request {
  const done = (fields: object = {}) => ({ ...fields, Revision: store.revision });
  const txn = (step: object, Conditions: object[] = []) => ({
    Type: 'txn',
    Txn: { Conditions, OperationsOnSuccess: [step] },
  });
  const put = (LeaseID: number) => ({
    Type: 'put-operation',
    Put: { Key, Value: { Value: value }, LeaseID },
  });
  const putting = (LeaseID: number) => () => {
    if (LeaseID !== 0 && !store.leases.has(LeaseID)) return undefined;
    store.put(Key, value, LeaseID);
    return done({ Txn: { Results: [{}] } });
  };
  if (kind < 3) {
    const rows = [...store.rows.values()].toSorted((a, b) => (a.Key < b.Key ? -1 : 1));
    const KVs = isHalf ? rows : rows.map((row) => Object.assign({}, row, { Value: {} }));
    const Range = { Start: '/p/', End: '/p0', KeysOnly: !isHalf };
    return [{ Type: 'range', Range }, () => done({ Range: { KVs, Count: KVs.length } })];
  }
  if (kind < 6) return [txn(put(0)), putting(0)];
  if (kind === 6) return [txn(put(lease)), putting(lease)];
  if (kind === 7)
    return [
      txn({ Type: 'delete-operation', Delete: { Key } }),
      () => done({ Txn: { Results: [{ Deleted: store.remove([Key]) }] } }),
    ];
  if (kind === 8) {
    const ExpectedRevision = isHalf ? (store.rows.get(Key)?.ModRevision ?? 0) : 1;
    return [
      txn(put(0), [{ Key, ExpectedRevision }]),
      isHalf ? putting(0) : () => done({ Txn: { Failure: true } }),
    ];
  }
  if (isHalf)
    return [
      { Type: 'leaseGrant', LeaseGrant: { LeaseID: lease } },
      () => store.leases.add(lease) && done(),
    ];
  const revoke = () => {
    store.leases.delete(lease);
    store.remove([...store.rows.keys()].filter((key) => store.leaseOf.get(key) === lease));
    return done();
  };
  return [{ Type: 'leaseRevoke', LeaseRevoke: { LeaseID: lease } }, revoke];
}
