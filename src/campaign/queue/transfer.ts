/**
 * Transfers the archive of a run's folder from a queue worker to the coordinator. It uses a
 * separate Redis key, because BullMQ would copy a job's result into its event stream. It is
 * uploaded in small pieces, so that BullMQ's lock renewals on the same connection are not blocked.
 * `id` identifies the published campaign.
 */
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { archiveLimits } from './archive.ts';
import { offerKey } from './offers.ts';

const pieceBytes = 2 ** 19;
/** The expiry cleans up after a worker that was lost before it returned its result. */
const keptSeconds = 3600;

/** Resolves with the archive's name. */
export async function upload(redis: Redis, id: string, archive: Buffer): Promise<string> {
  const name = randomUUID();
  const key = offerKey(id, `archive:${name}`);
  for (let offset = 0; offset < archive.length; offset += pieceBytes) {
    await redis.setrange(key, offset, archive.subarray(offset, offset + pieceBytes));
    await redis.expire(key, keptSeconds);
  }
  return name;
}

/**
 * Reads an archive and deletes it from the server. A missing one is returned empty, and an
 * oversized one truncated.
 */
export async function download(redis: Redis, id: string, name: string): Promise<Buffer> {
  const key = offerKey(id, `archive:${name}`);
  const archive = await redis.getrangeBuffer(key, 0, archiveLimits.packedMegabytes * 2 ** 20);
  await redis.unlink(key);
  return archive;
}
