/** What a protocol implements so that a sweep can read a server's data, without changing it. */

/** The queries that read all tables of one SQL database. */
export interface TableQueries {
  /**
   * Lists the columns, or nothing on a replica. Each row has: the table as a query names it, its
   * plain name, the names of its partitions with commas, the column, its default, whether it alone
   * is the primary key (1 or 0), the table whose primary key it refers to, and whether it is binary
   * (1 or 0).
   */
  readonly columns: string;
  /** Returns a row for each table, in order, whose last value changes with the table's data. */
  digests(tables: readonly string[]): string;
  /** Returns these columns as strings: a binary one as the hex digits of its first bytes. */
  rows(table: string, columns: readonly TableColumn[], limit: number): string;
}

export interface TableColumn {
  readonly name: string;
  readonly isBinary: boolean;
}

/** This much of a binary value is read: all of a key, but little of a file. */
export const binaryBytesMax = 64;

/** One value of a key-value store: a string, a hash, or one item of a collection. */
export interface StoredEntry {
  readonly key: string;
  readonly cells: Readonly<Record<string, string>>;
}
