/** A pool of workers, each of which takes the next piece of work as soon as it is free. */

export interface PoolOptions<Worker = AsyncDisposable> {
  readonly workers: number;
  /** Opens one worker; see `openWorker`. */
  readonly open: () => Worker;
  /** Aborts to start no more work; `perform` decides what happens to the work in progress. */
  readonly signal: AbortSignal;
  /** Aborts to end all workers, including their current work. */
  readonly stopNow: AbortSignal;
}

/**
 * Resolves when all work is done, or after `signal` has aborted and the work in progress is done.
 * Rejects when `perform` rejects, after the other workers have finished. All workers are closed in
 * any case.
 */
export async function workThrough<Work, Worker extends AsyncDisposable>(
  work: Iterable<Work>,
  perform: (work: Work, worker: Worker) => Promise<void>,
  options: PoolOptions<Worker>,
): Promise<void> {
  // The workers share one iterator, so that each piece of work is done once.
  const iterator = work[Symbol.iterator]();
  const failed = new AbortController();
  const ended = AbortSignal.any([options.signal, options.stopNow, failed.signal]);
  const workerLoop = async (): Promise<void> => {
    await using worker = options.open();
    const stop = (): void => void worker[Symbol.asyncDispose]();
    options.stopNow.addEventListener('abort', stop);
    try {
      while (!ended.aborted) {
        const next = iterator.next();
        if (next.done === true) break;
        await perform(next.value, worker);
      }
    } catch (thrown) {
      failed.abort(thrown);
      throw thrown;
    } finally {
      options.stopNow.removeEventListener('abort', stop);
    }
  };
  const loops = await Promise.allSettled(Array.from({ length: options.workers }, workerLoop));
  for (const each of loops) if (each.status === 'rejected') throw each.reason;
}
