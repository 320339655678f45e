/**
 * Moves an archive through a key of its own: BullMQ would copy a job's result into its event
 * stream. Small pieces keep the connection free for the renewal of locks.
 */
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { archiveLimits } from './archive.ts';
import { keyOf } from './offers.ts';

const pieceBytes = 2 ** 19;
/** Removes the archive of a worker that was lost before it could answer. */
const keptSeconds = 3600;

/** Resolves with the archive's name. */
export async function upload(redis: Redis, id: string, archive: Buffer): Promise<string> {
  const name = randomUUID();
  const key = keyOf(id, `archive:${name}`);
  for (let at = 0; at < archive.length; at += pieceBytes) {
    await redis.setrange(key, at, archive.subarray(at, at + pieceBytes));
    await redis.expire(key, keptSeconds);
  }
  return name;
}

/** Removes the archive from the server. One that is missing or too large comes back cut off. */
export async function download(redis: Redis, id: string, name: string): Promise<Buffer> {
  const key = keyOf(id, `archive:${name}`);
  const archive = await redis.getrangeBuffer(key, 0, archiveLimits.packedMegabytes * 2 ** 20);
  await redis.unlink(key);
  return archive;
}
