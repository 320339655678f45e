/** Shopping carts, with Express, pg and ioredis. A lock in Redis guards each cart. */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import express from 'express';
import { Redis } from 'ioredis';
import { pool } from '../shared/db.js';

const fixed = process.env.FIXED === 'true';
const redis = new Redis(process.env.REDIS_URL);
redis.on('error', (error) => console.error(`redis: ${error.message}`));
const app = express().use(express.json());

/** Over ten times as long as the work takes. The lock must expire, because its holder may die. */
const lockMs = 400;
const unlock = `if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end`;

/** Returns the result of `work`, or false if the lock stays taken. */
async function withLock(name, work) {
  const owner = randomUUID();
  for (let attempt = 0; ; attempt++) {
    // ioredis sends a command again if its reply was lost, so the holder may be this request.
    const holder = await redis.set(name, owner, 'PX', lockMs, 'NX', 'GET');
    if (holder === null || holder === owner) break;
    if (attempt === 40) return false;
    await sleep(20);
  }
  try {
    return await work();
  } finally {
    const released = await redis.eval(unlock, 1, name, owner).catch(() => 'unknown');
    if (!released) console.error(`${name} was no longer held at its release`);
  }
}

async function totalOf(cart, items) {
  const price = await sleep(30, items.length * 100); // Stands for a call to a pricing service.
  return price - Number(await redis.get(`discount:cart:${cart}`));
}

/** Tries a write once more if the connection fails. Storing the same cart twice looks harmless. */
function save(statement, values) {
  return pool.query(statement, values).catch(async (error) => {
    console.error(`will retry the write to cart ${values[0]}: ${error.message}`);
    await sleep(500);
    return pool.query(statement, values);
  });
}

/** The bug: a holder that was held up writes although its lock has expired. */
async function addItem(cart, item) {
  const { rows } = await pool.query('SELECT items FROM carts WHERE id = $1', [cart]);
  const items = [...rows[0].items, item];
  const write = 'UPDATE carts SET items = $2, total = $3 WHERE id = $1';
  await save(write, [cart, items, await totalOf(cart, items)]);
  return true;
}

/** Each holder takes a new token as it reads, and the database accepts only the latest. */
async function addItemWithFence(cart, item) {
  const read = 'UPDATE carts SET fence = fence + 1 WHERE id = $1 RETURNING items, fence';
  const { rows } = await pool.query(read, [cart]);
  const items = [...rows[0].items, item];
  const write = 'UPDATE carts SET items = $2, total = $3 WHERE id = $1 AND fence = $4';
  const total = await totalOf(cart, items);
  const { rowCount } = await save(write, [cart, items, total, rows[0].fence]);
  // Not a refusal: an earlier attempt may have been stored.
  if (rowCount === 0) throw new Error(`cart ${cart} has a newer holder`);
  return true;
}

app.post('/carts/:cart/items', async (request, response) => {
  const { cart } = request.params;
  const { item } = request.body;
  const add = fixed ? addItemWithFence : addItem;
  if (await withLock(`lock:cart:${cart}`, () => add(cart, item)))
    response.status(201).json({ item });
  else response.status(409).json({ error: 'the cart is busy' });
});

app.listen(3000);
