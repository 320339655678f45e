/**
 * Singular Update Queue: one consumer makes all changes, one after the other, so no change sees
 * another one half finished.
 *
 * An update may wait for the disk; the next one begins only when it has finished. Updates that
 * arrive meanwhile become one batch, and the batch is committed once: one fsync for many updates
 * (group commit). The queue is bounded. An update that does not fit is refused immediately, and its
 * caller is informed; an accepted update is never dropped. Some slots are reserved for the
 * cluster's own protocol, because otherwise busy clients could prevent the election of a leader.
 */

/** A change. If it is asynchronous, no other change runs until it has finished. */
export type Update = () => void | Promise<void>;

export interface UpdateQueue {
  /** False if there is no room for an update of this kind. */
  submit(update: Update, kind: 'request' | 'protocol'): boolean;
  /** The number of updates that wait or run. */
  length(): number;
}

export interface UpdateQueueOptions {
  /** Requests are refused when this many updates wait. */
  readonly requestsMax: number;
  /** Additional slots that only the protocol may use. */
  readonly protocolRoom: number;
  /** Called after each batch of updates, to make it durable. */
  readonly commit: () => Promise<void>;
  /** Called when an update or a commit threw. The queue accepts no more updates. */
  readonly failed: (error: unknown) => void;
}

export type MakeUpdateQueue = typeof updateQueue;

export function updateQueue(options: UpdateQueueOptions): UpdateQueue {
  let waiting: Update[] = [];
  /** Updates of the current batch that have not finished. */
  let running = 0;
  let state: 'idle' | 'running' | 'failed' = 'idle';

  const consume = async (): Promise<void> => {
    while (waiting.length > 0) {
      const batch = waiting;
      waiting = [];
      running = batch.length;
      for (const update of batch) {
        const done = update();
        if (done !== undefined) await done;
        running--;
      }
      await options.commit();
    }
    state = 'idle';
  };
  const fail = (error: unknown): void => {
    state = 'failed';
    options.failed(error);
  };

  return {
    length: () => waiting.length + running,
    submit(update, kind) {
      const lengthMax = options.requestsMax + (kind === 'protocol' ? options.protocolRoom : 0);
      if (state === 'failed' || waiting.length + running >= lengthMax) return false;
      waiting.push(update);
      if (state === 'idle') {
        state = 'running';
        // Asynchronous, because the caller may be in the middle of a change.
        Promise.resolve().then(consume).catch(fail);
      }
      return true;
    },
  };
}
