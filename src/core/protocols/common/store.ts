/** What the state needs from one database. */
import type { TableShape } from '../../model/explore.ts';
import type { Ledger } from './ledger.ts';

/** The exports of a protocol's `state.ts`. */
export interface StateDriver {
  readonly openStores: OpenServer;
  readonly readOrigin: ReadOrigin;
}

export interface Store {
  readonly tables: readonly Table[];
  /** Absent if its data is restored, but not compared. */
  readonly ledger?: Ledger<Table>;
  /** Catches up with what has been committed. */
  sync(): Promise<void>;
  /** Follows a `sync`. */
  checkpoint(): Promise<void> | void;
  dropCheckpoint(): void;
  reset(): Promise<void>;
  isBlocked?(session: number): Promise<boolean>;
}

/** Registers its connections in `stack`. */
export type OpenServer = (url: string, stack: AsyncDisposableStack) => Promise<Store[]>;

/** What shows whether a server belongs to the run. */
export interface Origin {
  readonly uptimeSeconds: number;
  /** The files and folders to which it writes data, as absolute paths in its own view. */
  readonly paths: readonly string[];
}

/** Changes nothing. Without `needsPaths`, the paths may be left out. */
export type ReadOrigin = (url: string, needsPaths: boolean) => Promise<Origin>;

/** Its `references` are ids. */
export interface Table extends TableShape {
  readonly id: string;
  /** Database, schema and name. A partition has the path of its root. */
  readonly path: readonly [string, string, string];
}

export const statementMsMax = 60_000;

/** Each line describes one object, and has its name before a tab. */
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
