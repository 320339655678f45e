/** Stores a row, and then one that has only its key. With the bug, they are committed apart. */
import { randomBytes } from 'node:crypto';
import { setTimeout } from 'node:timers/promises';
import { type Connection, createPool, type ResultSetHeader } from 'mysql2/promise';
import { hasBug } from '../service-kit/bugs.ts';
import {
  json,
  serveRoutes,
  type ServiceRequest,
  type ServiceResponse,
} from '../service-kit/http.ts';

type Shipment = ServiceRequest<{ ref: number }>;

const pool = createPool('mysql://root@db/depot');
/** The work between the two rows. */
const routingMs = 100;

async function store(work: (db: Connection) => Promise<void>): Promise<ServiceResponse> {
  const db = await pool.getConnection();
  try {
    if (!hasBug('no-transaction')) await db.beginTransaction();
    await work(db);
    await db.commit();
    db.release();
    return json(201);
  } catch (error) {
    db.destroy();
    throw error;
  }
}

serveRoutes({
  'POST /parcels': ({ body }: Shipment) =>
    store(async (db) => {
      const id = randomBytes(16);
      await db.query('INSERT INTO parcels VALUES (?, ?)', [id, body.ref]);
      await setTimeout(routingMs);
      await db.query('INSERT INTO labels VALUES (?)', [id]);
    }),
  'POST /deliveries': ({ body }: Shipment) =>
    store(async (db) => {
      const insert = 'INSERT INTO deliveries (ref) VALUES (?)';
      const [{ insertId }] = await db.query<ResultSetHeader>(insert, [body.ref]);
      await setTimeout(routingMs);
      await db.query('INSERT INTO stops VALUES (?)', [insertId]);
    }),
});
