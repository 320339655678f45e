/** Only a binary key leads from a parcel to its label. With the bug, they are committed apart. */
import { randomBytes } from 'node:crypto';
import { hasBug } from '../../service-kit/bugs.ts';
import { type Query, query, transaction } from '../../service-kit/postgres.ts';
import { serveOrders } from '../orders.ts';

async function ship(sql: Query, ref: string): Promise<void> {
  const id = randomBytes(12);
  await sql('INSERT INTO parcels VALUES ($1, $2)', id, ref);
  await sql('INSERT INTO labels VALUES ($1)', id);
}

serveOrders(({ ref }) =>
  hasBug('no-transaction') ? ship(query, ref) : transaction((sql) => ship(sql, ref)),
);
