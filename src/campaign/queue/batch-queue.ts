/**
 * The coordinator's side of one offer, a campaign that is published for workers (`offers.ts`): its
 * BullMQ queue, and the batches of runs in it.
 */
import { Queue, Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import { messageBytesMax, type Batch, type Offer } from './messages.ts';
import { isOffered, offerSeconds, queueOptions, renew, withdraw, workerOptions } from './offers.ts';
import type { QueueServer } from './server.ts';
import { awaitCleanup } from './waiting.ts';

export interface BatchQueue extends AsyncDisposable {
  /** The batches that were added and not yet removed, by job id. */
  readonly open: ReadonlyMap<string, Batch>;
  add(batches: readonly Batch[]): Promise<void>;
  /** The number of batches that workers hold; undefined if the server has lost data. */
  active(): Promise<number | undefined>;
  /** The results of some jobs that have completed or failed, by job id. */
  finished(): Promise<ReadonlyMap<string, BatchResult>>;
  remove(jobs: readonly string[]): Promise<unknown>;
}

export type BatchResult = { readonly returnValue: string } | { readonly failure: string };

/** Renews the offer until it is disposed of, and then withdraws it. */
export function openBatchQueue(server: QueueServer, id: string, offer: Offer): BatchQueue {
  const { redis, onError } = server;
  // Events are not read, and each would hold a copy of a batch's rows.
  const queue = new Queue(id, { ...queueOptions(redis), streams: { events: { maxLen: 10 } } });
  // This worker takes no jobs. It detects stalled jobs even if no real worker is left.
  const stallChecker = new Worker(id, null, workerOptions(redis, offer.lostSeconds));
  queue.on('error', onError);
  stallChecker.on('error', onError).startStalledCheckTimer().catch(onError);
  // Renew the offer ten times in each of its lifetimes.
  const renewalMs = (offerSeconds * 1000) / 10;
  const timer = setInterval(() => void renew(redis, id).catch(onError), renewalMs);
  const open = new Map<string, Batch>();
  let added = 0;
  return {
    open,
    async add(batches) {
      // With an explicit job id, a command that is sent twice adds only one job.
      const jobs = batches.map((data) => ({ name: 'runs', data, opts: { jobId: `b${added++}` } }));
      for (const { data, opts } of jobs) open.set(opts.jobId, data);
      if (jobs.length > 0) await queue.addBulk(jobs);
    },
    async active() {
      const counts = await queue.getJobCounts('waiting', 'active', 'completed', 'failed');
      const jobs = Object.values(counts).reduce((sum, count) => sum + count, 0);
      // If a job or the offer itself is missing, the server has lost data.
      return jobs >= open.size && (await isOffered(redis, id)) ? counts['active'] : undefined;
    },
    finished: () => finishedJobs(queue, redis),
    remove(jobs) {
      for (const job of jobs) open.delete(job);
      return Promise.all(jobs.map((job) => queue.remove(job)));
    },
    async [Symbol.asyncDispose]() {
      clearInterval(timer);
      await awaitCleanup(Promise.all([stallChecker.close(true), queue.close()]));
      if (redis.status === 'ready') await awaitCleanup(withdraw(redis, id));
    },
  };
}

/** The fields of a job's Redis hash in which BullMQ stores its result. */
const resultFields = ['returnvalue', 'failedReason'];

/**
 * Reads finished jobs in three round trips, up to a total size. BullMQ's `getJobs` would read and
 * parse results of any size.
 */
async function finishedJobs(queue: Queue, redis: Redis): Promise<Map<string, BatchResult>> {
  // The ids of the oldest 200 jobs in each of the two states.
  const jobs = await queue.getRanges(['completed', 'failed'], 0, 199, true);
  const sizeOf = async (job: string): Promise<number> => {
    const sizes = resultFields.map((field) => redis.hstrlen(queue.toKey(job), field));
    return Math.max(...(await Promise.all(sizes)));
  };
  const resultOf = async (job: string, size: number): Promise<BatchResult> => {
    if (size > messageBytesMax) return { failure: 'its result is too large' };
    const [returnValue, failure] = await redis.hmget(queue.toKey(job), ...resultFields);
    if (returnValue) return { returnValue };
    if (failure?.includes('stalled')) return { failure: 'two workers were lost while running it' };
    return { failure: failure ?? 'its result is lost' };
  };
  const sizes = await Promise.all(jobs.map(sizeOf));
  let bytes = 0;
  const fitting = jobs.filter((_, i) => {
    bytes += sizes[i]!;
    // The first job is always taken, so that an oversized result cannot block the queue.
    return bytes <= messageBytesMax || i === 0;
  });
  const results = await Promise.all(fitting.map((job, i) => resultOf(job, sizes[i]!)));
  return new Map(fitting.map((job, i) => [job, results[i]!]));
}
