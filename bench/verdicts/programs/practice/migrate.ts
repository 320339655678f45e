// Creates the schema once, before the server first starts.

import pg from 'pg';
import { service } from './registry.ts';

const client = new pg.Client({ connectionString: process.env.DATABASE_URL });
await client.connect();
await client.query(service.schema);
await client.end();
