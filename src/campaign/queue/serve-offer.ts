/** Makes the batches of one campaign that BullMQ hands to this machine, until its offer ends. */
import { addAbortListener, setMaxListeners } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Worker as QueueWorker } from 'bullmq';
import { openWorkerFor } from '../local-runs.ts';
import { workersFor } from '../runtime.ts';
import type { Worker } from '../workers/worker.ts';
import { makeBatch, type BatchOptions } from './make-batch.ts';
import { checkedBatch, type JobResult, type MadeRun, type Offer } from './messages.ts';
import { isOffered, sendNote, withdraw, workerOptions } from './offers.ts';
import type { QueueServer } from './server.ts';
import { upload } from './transfer.ts';
import { briefly, pause, unlessAborted } from './waiting.ts';

export interface ServeOptions extends Omit<BatchOptions, 'campaign' | 'upload'> {
  readonly server: QueueServer;
  /** This worker's name in the coordinator's messages. */
  readonly name: string;
  /** Runs at the same time; undefined for the default of the campaign's runtime. */
  readonly workers: number | undefined;
}

export const offerPollMs = 1000;

/** Resolves with the number of runs made. Rejects if this machine cannot go on. */
export async function serveOffer(id: string, offer: Offer, options: ServeOptions): Promise<number> {
  const { server, name } = options;
  const { redis, onError } = server;
  const { campaign } = offer;
  const over = new AbortController();
  const broken = new AbortController();
  const stopNow = AbortSignal.any([options.stopNow, server.failed, over.signal]);
  const signal = AbortSignal.any([options.signal, stopNow, broken.signal]);
  setMaxListeners(0, stopNow, signal);
  const concurrency = options.workers ?? workersFor(campaign.cells[0]!.plan);
  await using pool = openPool(Array.from({ length: concurrency }, () => openWorkerFor(campaign)));
  using _ = addAbortListener(stopNow, () => void pool[Symbol.asyncDispose]());
  const ofBatches: BatchOptions = {
    ...options,
    campaign,
    signal,
    stopNow,
    upload: (archive) => unlessAborted(upload(redis, id, archive), stopNow),
    onNote(line) {
      options.onNote(line);
      sendNote(redis, id, `worker ${name}: ${line}`).catch(onError);
    },
  };
  let runs = 0;
  const answer = async (data: unknown, worker: Worker): Promise<JobResult> => {
    const batch = checkedBatch(data, campaign);
    const made: MadeRun[] = [];
    try {
      for await (const each of makeBatch(batch, worker, ofBatches)) made.push(each);
    } catch (thrown) {
      // Such as a full disk: a fault of this machine must not fail batch after batch.
      if (!stopNow.aborted) broken.abort(thrown);
    }
    runs += made.length;
    return { worker: name, made };
  };
  const jobs = new QueueWorker(id, ({ data }) => pool.use((worker) => answer(data, worker)), {
    ...workerOptions(redis, offer.lostSeconds),
    concurrency,
  }).on('error', onError);
  try {
    while (await unlessAborted(isOffered(redis, id), signal)) await pause(offerPollMs, signal);
    over.abort();
  } catch (thrown) {
    if (!signal.aborted) broken.abort(thrown);
  }
  const isWithdrawn = over.signal.aborted;
  await leave(jobs, pool, server, () => over.abort());
  // BullMQ's last commands may have created keys again.
  if (isWithdrawn) await briefly(withdraw(redis, id));
  broken.signal.throwIfAborted();
  return runs;
}

/** BullMQ's own graceful close never ends while the server is away. */
async function leave(
  jobs: QueueWorker,
  pool: Pool,
  { redis }: QueueServer,
  giveUp: () => void,
): Promise<void> {
  await jobs.pause(true);
  const timer = setInterval(() => redis.status !== 'ready' && giveUp(), offerPollMs);
  await pool.idle();
  clearInterval(timer);
  // The answers are sent in this turn, on the same connection as the ping.
  await nextTurn();
  if (redis.status === 'ready') await briefly(redis.ping());
  await briefly(jobs.close(true));
}

interface Pool extends AsyncDisposable {
  use<T>(act: (worker: Worker) => Promise<T>): Promise<T>;
  idle(): Promise<unknown>;
}

/** BullMQ runs no more jobs at a time than there are workers, so one is always free. */
function openPool(workers: readonly Worker[]): Pool {
  const free = [...workers];
  const busy = new Set<Promise<unknown>>();
  return {
    use(act) {
      const worker = free.pop()!;
      const done = act(worker).finally(() => {
        busy.delete(done);
        free.push(worker);
      });
      busy.add(done);
      return done;
    },
    idle: () => Promise.allSettled(busy),
    async [Symbol.asyncDispose]() {
      await Promise.all(workers.map((worker) => worker[Symbol.asyncDispose]()));
    },
  };
}
