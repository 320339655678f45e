/**
 * What a protocol implements so that `dsp explore` can compare and restore a server's data. That
 * command runs many trials, each from the same saved state of the data (a checkpoint).
 * `src/services/explore/state` combines the stores of all servers.
 */
import type { TableShape } from '../../../core/model/explore.ts';
import type { Ledger, DataSegment } from './ledger.ts';

/** The exports of a protocol's `state.ts`. */
export interface StateDriver {
  readonly openStores: OpenStores;
  readonly readOrigin: ReadOrigin;
}

/** Tracks the changes to one database, and undoes them. Opening it takes the first checkpoint. */
export interface Store {
  readonly tables: readonly Table[];
  /** The changed rows. Absent if the data is restored but not compared between trials. */
  readonly ledger?: Ledger<Table>;
  /** Reads the changes that were committed since the last call. */
  sync(): Promise<void>;
  /** Makes the current data the target of `reset`. The caller calls `sync` first. */
  checkpoint(): Promise<void> | void;
  /** Makes the previous checkpoint the target of `reset` again. */
  dropCheckpoint(): void;
  /** See `Ledger.cut`, which does this for a store that has one. The caller calls `sync` first. */
  cut?(): Promise<DataSegment>;
  /** Restores the data of the newest checkpoint. */
  reset(): Promise<void>;
  /** Whether the server's session with this id is waiting for a lock. */
  isBlocked?(session: number): Promise<boolean>;
  /** While it is paused, the session waits for a lock at its next write, inside its statement. */
  setPaused?(session: number, isPaused: boolean): Promise<void>;
  /** What those of these keys hold that exist. */
  kindsOfKeys?(keys: readonly string[]): Promise<KeyKind[]>;
  /** In how many milliseconds each of these keys that exists will expire, or `Infinity`. */
  lifetimesOfKeys?(keys: readonly string[]): Promise<number[]>;
  /** Removes those of these keys that would expire within `ms`. */
  expireKeys?(keys: readonly string[], ms: number): Promise<void>;
}

export type KeyKind = 'value' | 'collection';

/** Opens the stores of one server, and adds their connections to `stack` for closing. */
export type OpenStores = (url: string, stack: AsyncDisposableStack) => Promise<Store[]>;

/** The facts that show whether the run started a server and owns its files. */
export interface Origin {
  readonly uptimeSeconds: number;
  /** The files and folders to which the server writes data, as absolute paths that it sees. */
  readonly paths: readonly string[];
}

/**
 * Asks a server for its `Origin`, without changing it. If `needsPaths` is false, `paths` may be
 * empty.
 */
export type ReadOrigin = (url: string, needsPaths: boolean) => Promise<Origin>;

/** A table as its store knows it. The values of `references` are table ids, not names. */
export interface Table extends TableShape {
  readonly id: string;
  /** Database, schema and name. A partition has the path of its root. */
  readonly path: readonly [string, string, string];
}

/** The timeout for a store's own statements. */
export const statementMsMax = 60_000;

/** Throws if the schemas differ. Each line describes one object: its name, a tab, and details. */
export function requireSameSchema(before: ReadonlySet<string>, after: ReadonlySet<string>): void {
  const [line] = after.symmetricDifference(before);
  if (line !== undefined) throw new SchemaChanged(line.split('\t')[0]!);
}

/** A store throws this when the schema has changed, because it can restore only rows. */
export class SchemaChanged extends Error {
  constructor(object: string) {
    super(
      `the service created, altered or dropped ${object}, which dsp cannot undo: change the schema in setUp, or leave that action out`,
    );
  }
}
