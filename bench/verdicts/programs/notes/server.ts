/**
 * Handlers that read a row, and save columns that they have not changed, as an ORM may. Each locks
 * the row first, unless `BUG` names it.
 */
import { hasBug } from '../service-kit/bugs.ts';
import {
  json,
  type Routes,
  serveRoutes,
  type ServiceRequest,
  type ServiceResponse,
} from '../service-kit/http.ts';
import { type Query, query, transaction } from '../service-kit/postgres.ts';

type Row = Readonly<Record<string, unknown>>;

async function readThenSave(
  handler: string,
  table: string,
  id: string,
  save: (sql: Query, row: Row) => Promise<object[]>,
): Promise<ServiceResponse> {
  const select = `SELECT * FROM ${table} WHERE id = $1`;
  const run = async (sql: Query, read: string): Promise<ServiceResponse> => {
    const [row] = await sql<Row>(read, id);
    return row === undefined ? json(404) : json(200, (await save(sql, row))[0]);
  };
  return hasBug(handler)
    ? run(query, select)
    : transaction((sql) => run(sql, `${select} FOR UPDATE`));
}

/** The routes that create and edit the rows of a table with two editable columns. */
function resource(table: string, first: string, second: string): Routes {
  const insert = `INSERT INTO ${table} (${first}, ${second}) VALUES ($1, $2) RETURNING *`;
  const update = `UPDATE ${table} SET ${first} = $1, ${second} = $2 WHERE id = $3 RETURNING *`;
  return {
    [`POST /${table}`]: async ({ body }: ServiceRequest<Row>) =>
      json(200, (await query(insert, body[first], body[second]))[0]),
    [`PATCH /${table}/:id`]: ({ id, body }: ServiceRequest<Row>) =>
      readThenSave('patch', table, id, (sql, row) =>
        sql(update, body[first] ?? row[first], body[second] ?? row[second], id),
      ),
  };
}

const sync = 'UPDATE notes SET title = $1, body = $2, synced_at = now() WHERE id = $3';
const share = 'UPDATE notes SET is_shared = true, is_locked = $1 WHERE id = $2';
const lock = "UPDATE notes SET is_locked = true, title = 'locked' WHERE id = $1";

serveRoutes({
  ...resource('products', 'price', 'stock'),
  ...resource('tickets', 'status', 'assignee_id'),
  ...resource('notes', 'title', 'body'),
  'PUT /notes/:id/sync': ({ id }) =>
    readThenSave('sync', 'notes', id, (sql, { title, body }) => sql(sync, title, body, id)),
  'PUT /notes/:id/share': ({ id }) =>
    readThenSave('share', 'notes', id, (sql, row) => sql(share, row['is_locked'], id)),
  'PUT /notes/:id/lock': ({ id }) => readThenSave('lock', 'notes', id, (sql) => sql(lock, id)),
});
