/** What a protocol implements so that a sweep can read a server's data, without changing it. */

/** The queries that read all tables of one SQL database. */
export interface TableQueries {
  /**
   * Lists the columns, or nothing on a replica. Each row has: the table as a query names it, its
   * plain name, the names of its partitions with commas, the column, its default, whether it alone
   * is the primary key (1 or 0), and the table whose primary key it refers to.
   */
  readonly columns: string;
  /** Returns a row for each table, in order, whose last value changes with the table's data. */
  digests(tables: readonly string[]): string;
  /** Returns these columns as strings. */
  rows(table: string, columns: readonly string[], limit: number): string;
}

/** One value of a key-value store: a string, a hash, or one item of a collection. */
export interface StoredEntry {
  readonly key: string;
  readonly cells: Readonly<Record<string, string>>;
}
