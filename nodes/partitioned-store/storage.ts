/**
 * A data node's durable state, kept in one log: the versions of its keys, its promises and
 * decisions in two-phase commit, and its records about partitions.
 */
import { openOwnLog, type OwnLog } from '../kit/own-log.ts';
import { timesPerMs } from '../patterns/hybrid-clock/hybrid-clock.ts';
import {
  transactionTable,
  type TransactionTable,
} from '../patterns/two-phase-commit/transaction-table.ts';
import type { TransactionRecord } from '../patterns/two-phase-commit/transaction.ts';
import type { Env } from '../sdk/env.ts';
import type { TimedValue } from './messages.ts';
import type { Options } from './options.ts';
import { positionsBy } from './positions.ts';
import { holdings as makeHoldings, type HoldingRecord, type Holdings } from './holdings.ts';
import type { Parts } from './parts.ts';
import { versionedStore, type WriteSet, type VersionedStore } from './values.ts';

type Saved = readonly [
  ReturnType<VersionedStore['save']>,
  ReturnType<Table['save']>,
  ReturnType<Holdings['save']>,
];
type Table = TransactionTable<readonly TimedValue[], WriteSet>;

export interface Storage {
  readonly values: VersionedStore;
  readonly table: Table;
  readonly holdings: Holdings;
  readonly log: OwnLog<TransactionRecord<readonly TimedValue[], WriteSet> | HoldingRecord>;
}

/** Throws `DiskDamaged` if the files are damaged. */
export async function openStorage(
  env: Env,
  options: Options,
  parts: Pick<Parts, 'versioning' | 'placeOf'>,
  failed: (error: unknown) => void,
): Promise<Storage> {
  const values = versionedStore(parts.versioning, options['history-ms'] * timesPerMs);
  const table: Table = transactionTable((change, at) => values.install(change, at));
  const holdings = makeHoldings(env.node, values, positionsBy(options, parts));
  const log = await openOwnLog<TransactionRecord<readonly TimedValue[], WriteSet> | HoldingRecord>(
    env,
    {
      bounds: options,
      state: {
        save: (): Saved => [values.save(), table.save(), holdings.save()],
        load(saved) {
          const [ofValues, ofTable, ofHoldings] = saved as Saved;
          values.load(ofValues);
          table.load(ofTable);
          holdings.load(ofHoldings);
        },
      },
      apply: (record) => ('transaction' in record ? table.apply(record) : holdings.apply(record)),
      failed,
    },
  );
  return { values, table, holdings, log };
}
