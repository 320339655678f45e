/**
 * Comments on posts, with Fastify, pg and ioredis. The comments of a post are cached under a key
 * that contains its version, so a slow reader cannot overwrite a newer list with an older one.
 */
import Fastify from 'fastify';
import { Redis } from 'ioredis';
import { pool } from '../shared/db.js';

const fixed = process.env.FIXED === 'true';
const app = Fastify();

// The service should work without its cache, so commands fail at once while Redis is away.
const redis = new Redis(process.env.REDIS_URL, { enableOfflineQueue: false, commandTimeout: 200 });
redis.on('error', (error) => console.error(`redis: ${error.message}`));

async function versionOf(post) {
  if (!fixed) return (await redis.get(`post:${post}:version`)) ?? 0;
  return (await pool.query('SELECT version FROM posts WHERE id = $1', [post])).rows[0].version;
}

async function commentsOf(post) {
  const { rows } = await pool.query('SELECT id FROM comments WHERE post = $1 ORDER BY id', [post]);
  return rows.map((row) => row.id);
}

app.get('/posts/:post/comments', async ({ params: { post } }) => {
  let key;
  try {
    key = `post:${post}:comments:${await versionOf(post)}`;
    const cached = await redis.get(key);
    if (cached) return JSON.parse(cached);
  } catch {
    return commentsOf(post);
  }
  const comments = await commentsOf(post);
  redis.set(key, JSON.stringify(comments), 'EX', 3600).catch(() => {});
  return comments;
});

app.post('/posts/:post/comments', async ({ params: { post }, body: { id } }, reply) => {
  const insert = 'INSERT INTO comments VALUES ($1, $2)';
  if (fixed) {
    const invalidate = 'UPDATE posts SET version = version + 1 WHERE id = $2';
    await pool.query(`WITH added AS (${insert}) ${invalidate}`, [id, post]);
  } else {
    await pool.query(insert, [id, post]);
    // The bug: if this fails, readers get the old list for an hour.
    await redis.incr(`post:${post}:version`).catch((error) => {
      console.error(`post ${post} not invalidated after comment ${id}: ${error.message}`);
    });
  }
  return reply.code(201).send({ id });
});

await app.listen({ host: '0.0.0.0', port: 3000 });
