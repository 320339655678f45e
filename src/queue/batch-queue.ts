/** The coordinator's side of one offer: its BullMQ queue, and the batches that are in it. */
import { Queue, Worker } from 'bullmq';
import { messageBytesMax, type Batch, type Offer } from './messages.ts';
import { isOffered, offerSeconds, queueOptions, renew, withdraw, workerOptions } from './offers.ts';
import type { QueueServer } from './server.ts';
import { briefly } from './waiting.ts';

export interface BatchQueue extends AsyncDisposable {
  /** By job id. */
  readonly open: ReadonlyMap<string, Batch>;
  add(batches: readonly Batch[]): Promise<void>;
  /** The number of batches that workers hold; undefined if the server has lost data. */
  active(): Promise<number | undefined>;
  /** The ids of some jobs that have completed or failed. */
  finished(): Promise<string[]>;
  result(job: string): Promise<BatchResult>;
  /** The batch is no longer open from the call on. */
  remove(job: string): Promise<unknown>;
}

export type BatchResult = { readonly answer: string } | { readonly failure: string };

/** Renews the offer until it is disposed of, and then withdraws it. */
export function openBatchQueue(server: QueueServer, id: string, offer: Offer): BatchQueue {
  const { redis, onError } = server;
  // Events are not read, and each would hold a copy of a batch's rows.
  const queue = new Queue(id, { ...queueOptions(redis), streams: { events: { maxLen: 10 } } });
  // Takes no jobs. It notices lost workers even if no other worker is left to do so.
  const watch = new Worker(id, null, workerOptions(redis, offer.lostSeconds));
  queue.on('error', onError);
  watch.on('error', onError).startStalledCheckTimer().catch(onError);
  const timer = setInterval(() => void renew(redis, id).catch(onError), offerSeconds * 100);
  const open = new Map<string, Batch>();
  let added = 0;
  return {
    open,
    async add(batches) {
      // With an id of ours, a command that is sent twice adds one job.
      const jobs = batches.map((data) => ({ name: 'runs', data, opts: { jobId: `b${added++}` } }));
      for (const { data, opts } of jobs) open.set(opts.jobId, data);
      if (jobs.length > 0) await queue.addBulk(jobs);
    },
    async active() {
      const counts = await queue.getJobCounts('waiting', 'active', 'completed', 'failed');
      const jobs = Object.values(counts).reduce((sum, count) => sum + count, 0);
      return jobs >= open.size && (await isOffered(redis, id)) ? counts['active'] : undefined;
    },
    finished: () => queue.getRanges(['completed', 'failed'], 0, 99, true),
    async result(job) {
      // `getJob` would read and parse a result of any size.
      const [key, fields] = [queue.toKey(job), ['returnvalue', 'failedReason']];
      const sizes = await Promise.all(fields.map((field) => redis.hstrlen(key, field)));
      if (Math.max(...sizes) > messageBytesMax) return { failure: 'its result is too large' };
      const [answer, failure] = await redis.hmget(key, ...fields);
      if (answer) return { answer };
      if (failure?.includes('stalled')) return { failure: 'two workers were lost while on it' };
      return { failure: failure ?? 'its result is lost' };
    },
    remove(job) {
      open.delete(job);
      return queue.remove(job);
    },
    async [Symbol.asyncDispose]() {
      clearInterval(timer);
      await briefly(Promise.all([watch.close(true), queue.close()]));
      if (redis.status === 'ready') await briefly(withdraw(redis, id));
    },
  };
}
