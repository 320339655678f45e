/** Runs one query on a connection of its own, and returns the rows. */
import pg from 'pg';

export async function sql(url: string | undefined, query: string) {
  const client = new pg.Client(url).on('error', () => {}); // An error also rejects the query.
  await client.connect();
  return (await client.query(query).finally(() => client.end())).rows;
}
