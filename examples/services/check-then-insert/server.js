/** Sign-up, with Fastify and Drizzle. An email address may have one account. */
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { pgTable, serial, text } from 'drizzle-orm/pg-core';
import Fastify from 'fastify';
import { pool } from '../shared/db.js';

const users = pgTable('users', { id: serial().primaryKey(), email: text().notNull() });
const db = drizzle(pool);

/** The bug: another request can insert the same address between the two statements. */
async function checkThenInsert(email) {
  const existing = await db.select().from(users).where(eq(users.email, email));
  return existing.length > 0 ? [] : db.insert(users).values({ email }).returning();
}

/** The fix: the unique index decides, in one statement. */
const insertUnlessTaken = (email) =>
  db.insert(users).values({ email }).onConflictDoNothing({ target: users.email }).returning();

const createUser = process.env.FIXED === 'true' ? insertUnlessTaken : checkThenInsert;
const app = Fastify({ logger: { level: 'error' } });

app.post('/users', async (request, reply) => {
  const [user] = await createUser(request.body.email);
  if (user === undefined) return reply.code(409).send({ error: 'this address has an account' });
  return reply.code(201).send(user);
});

await app.listen({ host: '0.0.0.0', port: 3000 });
