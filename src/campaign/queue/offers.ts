/**
 * Offers are how workers discover campaigns. A coordinator publishes its campaign in Redis as an
 * offer with a new id. All its keys, including those of its BullMQ queue, begin with `dsp:ID:`. An
 * offer expires unless it is renewed, and any dsp that finds an expired one removes its keys. Ids
 * are never reused, so a removal cannot damage a queue that is in use.
 */
import type { QueueOptions, WorkerOptions } from 'bullmq';
import type { Redis } from 'ioredis';
import { shortened } from '../../core/text/visible-text.ts';
import { messageBytesMax, type Offer } from './messages.ts';

const prefix = 'dsp';
const offersKey = `${prefix}:offers`;
export const offerKey = (id: string, name: string): string => `${prefix}:${id}:${name}`;

/** Skips BullMQ's version check, which would warn for each connection; `connect` checks it once. */
export const queueOptions = (redis: Redis): QueueOptions => ({
  connection: redis,
  prefix,
  skipVersionCheck: true,
});

/**
 * A batch's lock expires after `lostSeconds`, and BullMQ checks five times in that period. It hands
 * the batch out again after the first expiry, and fails it after the second.
 */
export const workerOptions = (redis: Redis, lostSeconds: number): WorkerOptions => ({
  ...queueOptions(redis),
  lockDuration: lostSeconds * 1000,
  stalledInterval: lostSeconds * 200,
  maxStalledCount: 1,
  runRetryDelay: 1000,
});

/** An offer expires this long after its last renewal. */
export const offerSeconds = 60;

/**
 * Stores an offer, and adds it to the sorted set of offers. Workers serve the lowest `rank` first.
 */
export async function publish(redis: Redis, id: string, offer: Offer, rank: number): Promise<void> {
  await redis.set(offerKey(id, 'offer'), JSON.stringify(offer), 'EX', offerSeconds);
  await redis.zadd(offersKey, rank, id);
}

export const renew = (redis: Redis, id: string): Promise<number> =>
  redis.expire(offerKey(id, 'offer'), offerSeconds);

export const isOffered = async (redis: Redis, id: string): Promise<boolean> =>
  (await redis.exists(offerKey(id, 'offer'))) === 1 && (await redis.zscore(offersKey, id)) !== null;

/** The offer's JSON; empty if the offer has ended. */
export const offerText = (redis: Redis, id: string): Promise<string> =>
  redis.getrange(offerKey(id, 'offer'), 0, messageBytesMax);

/** Returns the ids of the live offers by rank, and removes the keys of expired ones. */
export async function currentOffers(redis: Redis): Promise<string[]> {
  const current: string[] = [];
  for (const id of await redis.zrange(offersKey, 0, 999)) {
    // An id becomes part of a pattern for deleting keys, so skip any that dsp would not make.
    if (!/^[\da-f]+-[\da-f]+$/.test(id)) continue;
    if (await isOffered(redis, id)) current.push(id);
    else await withdraw(redis, id);
  }
  return current;
}

/**
 * Deletes an offer and all its keys. The id is removed last, so that another dsp completes an
 * interrupted removal.
 */
export async function withdraw(redis: Redis, id: string): Promise<void> {
  await redis.unlink(offerKey(id, 'offer'));
  const pages: AsyncIterable<string[]> = redis.scanStream({
    match: offerKey(id, '*'),
    count: 1000,
  });
  for await (const keys of pages) if (keys.length > 0) await redis.unlink(keys);
  await redis.zrem(offersKey, id);
}

/** Sends a line for the coordinator to print. */
export async function sendNote(redis: Redis, id: string, line: string): Promise<void> {
  const key = offerKey(id, 'notes');
  await redis.rpush(key, line);
  await redis.expire(key, offerSeconds);
}

export const receiveNotes = async (redis: Redis, id: string): Promise<string[]> =>
  ((await redis.lpop(offerKey(id, 'notes'), 20)) ?? []).map((line) => shortened(line, 1000));
