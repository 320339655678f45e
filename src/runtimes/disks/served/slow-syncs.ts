/**
 * Delays the syncs of a slow disk. As on ext4, no signal makes a sync fail: programs do not expect
 * EINTR from it, and Go's runtime signals its own threads all the time. Only the sync of a killed
 * process ends early, so that it has no effect and the process can die.
 */
import { hostClock, nsPerMs } from '../../../core/time.ts';
import { type FuseRequest, OperationError } from './fuse/protocol.ts';
import { isBeingKilled, killPollMs } from './pending-kill.ts';

export class SlowSyncs {
  /** For each waiting request, by its id, the function that handles a signal to its thread. */
  readonly #onSignal = new Map<bigint, () => void>();

  /** Resolves after the delay, or rejects if the calling process is killed first. */
  wait({ id, pid }: Pick<FuseRequest, 'id' | 'pid'>, syncMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      let cancelPoll: (() => void) | undefined;
      const end = (): void => {
        cancelDelay();
        cancelPoll?.();
        this.#onSignal.delete(id);
      };
      const cancelDelay = hostClock.after(syncMs * nsPerMs, () => {
        end();
        resolve();
      });
      const endIfKilled = (): void => {
        cancelPoll?.();
        if (!isBeingKilled(pid)) {
          cancelPoll = hostClock.after(killPollMs * nsPerMs, endIfKilled);
          return;
        }
        end();
        reject(new OperationError('EINTR'));
      };
      this.#onSignal.set(id, endIfKilled);
    });
  }

  signal(request: bigint): void {
    this.#onSignal.get(request)?.();
  }
}
