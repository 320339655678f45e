/**
 * A worker that adds elements to lists in Redis: it reads a list, works for a while, and writes the
 * list back. A lock keeps the other workers out until then, or until a date if its holder is gone.
 */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient } from 'redis';

const { HOST, FENCING } = process.env;
const leaseMs = 500;
const workMs = 50;
const triesMax = 20;

const redis = createClient({ url: 'redis://redis:6379', disableOfflineQueue: true });
redis.on('error', () => {}); // An error also rejects the command that it concerns.

const run = (script) => (key, values) =>
  redis.eval(script, { keys: [key], arguments: values.map(String) });

/** Returns a fencing token, higher than all before; null if the lock is held. */
const lock = run(`
  local now, ends = ARGV[1], ARGV[2]
  if tonumber(redis.call('HGET', KEYS[1], 'ends') or 0) > tonumber(now) then return nil end
  redis.call('HSET', KEYS[1], 'ends', ends)
  return redis.call('HINCRBY', KEYS[1], 'token', 1)`);

const unlock = run(`
  if redis.call('HGET', KEYS[1], 'token') == ARGV[1] then redis.call('HSET', KEYS[1], 'ends', 0) end`);

/** Reads the list, or writes it if there is a new one; null if a higher token was here before. */
const access = run(`
  local token, list = tonumber(ARGV[1]), ARGV[2]
  if token < tonumber(redis.call('HGET', KEYS[1], 'token') or 0) then return nil end
  redis.call('HSET', KEYS[1], 'token', token)
  if list then redis.call('HSET', KEYS[1], 'list', list) end
  return redis.call('HGET', KEYS[1], 'list') or '[]'`);

async function add(name, element) {
  for (let tries = 0; tries < triesMax; tries++) {
    const ends = Date.now() + leaseMs;
    const token = await lock(`lock/${name}`, [Date.now(), ends]);
    if (token === null) {
      await sleep(workMs);
      continue;
    }
    try {
      return await addAsHolder(name, element, FENCING === 'off' ? 0 : token, ends);
    } finally {
      await unlock(`lock/${name}`, [token]);
    }
  }
  return false;
}

async function addAsHolder(name, element, token, ends) {
  const list = await access(`list/${name}`, [token]);
  if (list === null) return false;
  await sleep(workMs);
  if (Date.now() >= ends) return false; // The lock has ended.
  const longer = JSON.stringify([...JSON.parse(list), element]);
  return (await access(`list/${name}`, [token, longer])) !== null;
}

const read = async (name) => JSON.parse((await redis.hGet(`list/${name}`, 'list')) ?? '[]');

await redis.connect();
createServer(async (request, response) => {
  try {
    const { name, element } = JSON.parse((await request.toArray()).join(''));
    const answer = element === undefined ? await read(name) : await add(name, element);
    response.end(JSON.stringify(answer));
  } catch (error) {
    response.writeHead(500).end(String(error));
  }
}).listen(8080, HOST);
