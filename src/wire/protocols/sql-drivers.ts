/**
 * Puts the drivers `pg` and `mysql2` behind one interface, for the `sql` of actions and for
 * faults. Integers are returned as numbers, or as strings beyond 2^53.
 */
import type { Socket } from 'node:net';
import type * as Mysql from 'mysql2';
import type * as Pg from 'pg';
import { protocolOfUrl } from './registry.ts';
import { exactInteger } from '../../core/text/numbers.ts';

export interface ResultTable {
  readonly columns: readonly string[];
  readonly rows: readonly (readonly unknown[])[];
}

export interface SqlConnection {
  /** Resolves to one table for each result, and closes the connection unless `staysOpen` is set. */
  query(text: string, values: unknown[] | undefined, staysOpen?: boolean): Promise<ResultTable[]>;
  isOpen(): boolean;
  destroy(): void;
}

interface Driver {
  readonly packageName: string;
  connect(library: unknown, url: string): SqlConnection;
}

const drivers: readonly Driver[] = [
  { packageName: 'pg', connect: connectPostgres },
  { packageName: 'mysql2', connect: connectMysql },
];

export function driverFor(url = ''): Driver | undefined {
  const wanted = protocolOfUrl(url)?.driverPackage;
  return drivers.find(({ packageName }) => packageName === wanted);
}

/** A connection's error needs no handler, because it also rejects the running query. */
const ignore = (): void => {};

function connectPostgres({ Client, types }: typeof Pg, connectionString: string): SqlConnection {
  // Only the URL may ask for TLS: the shell's PGSSLMODE is meant for another server.
  const client = new Client({ connectionString, ssl: false }).on('error', ignore);
  client.setTypeParser(types.builtins.INT8, exactInteger);
  let connected: Promise<unknown> | undefined;
  return {
    async query(text, values = [], staysOpen = false) {
      try {
        await (connected ??= client.connect());
        return [await client.query({ text, values, rowMode: 'array' })]
          .flat()
          .filter(({ fields, command }) => fields.length > 0 || command === 'SELECT')
          .map(({ fields, rows }) => tableOf(fields, rows));
      } finally {
        if (!staysOpen) await client.end();
      }
    },
    isOpen: () => client.connection.stream.writable,
    destroy: () => void client.connection.stream.destroy(),
  };
}

function connectMysql({ createConnection }: typeof Mysql, uri: string): SqlConnection {
  const settings = { multipleStatements: true, supportBigNumbers: true, rowsAsArray: true };
  const connection = createConnection({ uri, timezone: 'Z', ...settings }).on('error', ignore);
  const socket = (): Socket => Reflect.get(connection, 'stream') as Socket;
  return {
    query: (sql, values, staysOpen) =>
      new Promise((resolve, reject) => {
        const tables: { columns: Columns; rows: unknown[][] }[] = [];
        connection.on('error', reject);
        connection
          .query({ sql, values })
          .on('error', reject)
          .on('fields', (columns?: Columns) => columns && tables.push({ columns, rows: [] }))
          .on('result', (row) => Array.isArray(row) && tables.at(-1)!.rows.push(row))
          .on('end', () => {
            if (staysOpen) connection.off('error', reject);
            else connection.end(ignore);
            resolve(tables.map(({ columns, rows }) => tableOf(columns, rows)));
          });
      }),
    isOpen: () => socket().writable,
    // The driver's own `destroy` waits for the server to close its side.
    destroy: () => void socket().destroy(),
  };
}

type Columns = readonly { readonly name: string }[];

const tableOf = (columns: Columns, rows: ResultTable['rows']): ResultTable => ({
  columns: columns.map(({ name }) => name),
  rows,
});
