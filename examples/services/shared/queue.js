/** The BullMQ queues and workers of the services. They have none of the planted bugs. */
import { Queue, Worker } from 'bullmq';
import { Redis } from 'ioredis';

const log = (error) => console.error(`queue: ${error.message}`);
const connect = (options) => new Redis(process.env.REDIS_URL, options).on('error', () => {});

export function openQueue(name) {
  // Without these limits, a request waits for as long as Redis is away.
  const connection = connect({ commandTimeout: 1000, maxRetriesPerRequest: 1 });
  const defaultJobOptions = { attempts: 100, backoff: { type: 'fixed', delay: 500 } };
  // The version check is made once, and a queue stays unusable if Redis was away at that moment.
  const options = { connection, defaultJobOptions, skipVersionCheck: true };
  return new Queue(name, options).on('error', log);
}

export function startWorker(name, handle) {
  const worker = new Worker(name, handle, {
    connection: connect({ maxRetriesPerRequest: null }),
    concurrency: 20,
    // By default, the job of a dead worker waits for up to a minute, and fails the second time.
    lockDuration: 2000,
    stalledInterval: 1000,
    maxStalledCount: 100,
    runRetryDelay: 500,
    skipVersionCheck: true,
  });
  worker.on('error', log);
  worker.on('stalled', (id) => console.error(`job ${id} stalled, and will run again`));
  worker.on('failed', (job, error) => console.error(`job ${job?.id} failed: ${error.message}`));
  process.once('SIGTERM', () => void worker.close().finally(() => process.exit()));
}
