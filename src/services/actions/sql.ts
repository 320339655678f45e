/**
 * The `sql` function of actions and checks. Its connections go straight to the run's databases, and
 * not through the links, so network faults do not affect them.
 */
import { fields } from '../../core/data/fields.ts';
import { messageOf } from '../../core/errors.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { WorkloadRunContext } from '../../core/seams/workload.ts';
import { changesSession } from '../../sql/session.ts';
import { protocolOfUrl } from '../../wire/protocols/registry.ts';
import {
  type SqlConnection,
  driverFor,
  type ResultTable,
} from '../../wire/protocols/sql-drivers.ts';

/** Resolves to the rows of a query. Placeholders are `$1` in PostgreSQL and `?` in MySQL. */
// oxlint-disable-next-line typescript/no-explicit-any -- the user knows the shape
export type Sql = <Row = any>(text: string, values?: readonly unknown[]) => Promise<Row[]>;

export class SqlError extends Error {
  override readonly name = 'SqlError';
  /** The driver's error code: `23505`, `ER_DUP_ENTRY`, `ECONNREFUSED`. */
  code: unknown;
  /** Empty unless the server has responded. */
  sqlState = '';
}

type Cluster = Pick<WorkloadRunContext, 'nodes' | 'replicaNodes' | 'directUrl'>;

export class SqlDatabases {
  /**
   * Whether connections are kept between queries. Only `dsp explore` turns this on, because under
   * faults an idle connection may be silently dead.
   */
  reusesConnections = false;
  /** How many queries have been started. */
  queries = 0;
  readonly #cluster: Cluster;
  readonly #surroundings: Surroundings;
  readonly #packages = new Map<string, Promise<object>>();
  /** The connections that are running a query. */
  readonly #open = new Set<SqlConnection>();
  /** The connections that wait for reuse, by node. */
  readonly #idle = new Map<string, SqlConnection[]>();
  #isClosed = false;

  constructor(cluster: Cluster, surroundings: Surroundings) {
    this.#cluster = cluster;
    this.#surroundings = surroundings;
  }

  /** Returns the `sql` function for a node, or by default for the system's only SQL database. */
  sql(node?: string): Sql {
    return async <Row>(text: string, values?: readonly unknown[]) => {
      const last = (await this.query(text, values, node)).at(-1);
      return (last === undefined ? [] : objectsOf(last)) as Row[];
    };
  }

  /** Resolves to one table for each statement that returns rows. */
  async query(
    text: string,
    values?: readonly unknown[],
    node = this.#onlyDatabase(),
  ): Promise<ResultTable[]> {
    if (typeof text !== 'string' || !Array.isArray(values ?? []))
      throw new TypeError('sql takes a query as a string, and optionally a list of values');
    const url = this.#cluster.nodes[node]?.url ?? '';
    const driver = driverFor(url);
    if (driver === undefined) throw new TypeError(`${node} is not a SQL database: ${urlHint}`);
    // The error is created here, where the stack still has the user's line.
    const error = new SqlError();
    this.queries += 1;
    const reuses = this.reusesConnections && !changesSession(text, protocolOfUrl(url)!.dialect!);
    let connection: SqlConnection | undefined;
    try {
      const loaded = await this.#load(driver.packageName);
      if (this.#isClosed) throw new Error('the run has ended');
      if (reuses) connection = this.#idleAt(node).pop();
      connection ??= driver.connect(fields(loaded)['default'], this.#cluster.directUrl(node));
      this.#open.add(connection);
      const tables = await connection.query(text, values && [...values], reuses);
      if (reuses) this.#idleAt(node).push(connection);
      return tables;
    } catch (thrown) {
      if (reuses) connection?.destroy();
      // `mysql2` has a `sqlState`. `pg` has it in `code`, if the error is the server's, which
      // `severity` shows.
      const { code, severity, sqlState = severity === undefined ? '' : code } = fields(thrown);
      throw Object.assign(error, { message: messageOf(thrown), code, sqlState });
    } finally {
      this.#open.delete(connection!);
    }
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of [...this.#open, ...this.#idle.values()].flat()) connection.destroy();
  }

  #idleAt(node: string): SqlConnection[] {
    const idle = this.#idle.get(node)?.filter((each) => each.isOpen()) ?? [];
    this.#idle.set(node, idle);
    return idle;
  }

  #load(name: string): Promise<object> {
    if (!this.#packages.has(name))
      this.#packages.set(name, this.#surroundings.importPackage?.(name) ?? import(name));
    return this.#packages.get(name)!;
  }

  #onlyDatabase(): string {
    const { nodes, replicaNodes = [] } = this.#cluster;
    const names = Object.keys(nodes).filter(
      (name) => driverFor(nodes[name]!.url) !== undefined && !replicaNodes.includes(name),
    );
    if (names.length === 1) return names[0]!;
    throw new TypeError(
      names.length === 0
        ? `the system has no SQL database: ${urlHint}`
        : `the system has the SQL databases ${names.join(' and ')}: choose one with nodes['${names[0]}'].sql(…)`,
    );
  }
}

const urlHint = 'use postgres() or mysql(), or give the role a postgres:// or mysql:// url';

export const objectsOf = ({ columns, rows }: ResultTable): object[] =>
  rows.map((row) => Object.fromEntries(columns.map((name, index) => [name, row[index]])));
