/** Creates the table, before the service starts. */
import pg from 'pg';

const fixed = process.env.FIXED === 'true';
const db = new pg.Client(process.env.DATABASE_URL);

await db.connect();
await db.query('CREATE TABLE IF NOT EXISTS users (id serial PRIMARY KEY, email text NOT NULL)');
if (fixed) await db.query('CREATE UNIQUE INDEX IF NOT EXISTS users_email ON users (email)');
await db.end();
