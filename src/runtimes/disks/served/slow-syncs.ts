/**
 * Delays the syncs of a slow disk. As on ext4, no signal makes a sync fail: programs do not expect
 * EINTR from it, and Go's runtime signals its own threads all the time. Only the sync of a killed
 * process ends early, so that it has no effect and the process can die.
 *
 * On ext4 a write can finish while a sync of its file is under way, and is not covered by it. Linux
 * locks a FUSE file until the sync has its reply. So an overlapping sync takes effect and gets its
 * reply after half of its time, and a tracer stops the calling thread for the other half:
 *
 *     thread 1   fsync ──── file locked ────┬──── thread stopped ──── returns
 *     thread 2        write ─── waits ──────┴─ returns, not durable
 */
import type { SyncOverlap } from '../../../core/seams/host-faults.ts';
import { hostClock, nsPerMs } from '../../../core/time.ts';
import { type FuseRequest, OperationError } from './fuse/protocol.ts';
import { isBeingKilled, killPollMs } from './pending-kill.ts';
import { ReturnDelays } from './return-delays.ts';

type SyncRequest = Pick<FuseRequest, 'id' | 'pid'>;

export class SlowSyncs {
  readonly returns = new ReturnDelays();
  /** For each waiting request, by its id, the function that handles a signal to its thread. */
  readonly #onSignal = new Map<bigint, () => void>();
  #overlap: { syncs: number; changes: number; whyNot?: string } | undefined;
  /** When the last delayed return is due. */
  #overlapEndMs = 0;

  get overlap(): SyncOverlap | undefined {
    return this.#overlap;
  }

  /** Starts a fault. With `overlaps`, the controller must serve `returns`. */
  begin(overlaps: boolean): void {
    this.#overlap = overlaps ? { syncs: 0, changes: 0 } : undefined;
  }

  /** Resolves when the sync is to take effect, or rejects if its process is killed first. */
  async wait(request: SyncRequest, syncMs: number): Promise<void> {
    const overlap = this.#overlap;
    if (overlap === undefined) return this.#sleep(request, syncMs);
    const delayMs = syncMs / 2;
    const delaying = this.returns.request({ thread: request.pid, delayMs });
    // Even a killed thread waits for the tracer, so that its id cannot pass to another thread.
    const sleeping = this.#sleep(request, delayMs);
    await Promise.allSettled([sleeping, delaying]);
    await sleeping;
    const { whyNot } = await delaying;
    if (whyNot !== undefined) {
      overlap.whyNot = whyNot;
      return this.#sleep(request, delayMs);
    }
    overlap.syncs += 1;
    this.#overlapEndMs = performance.now() + delayMs;
  }

  /** Must be called for each change to a file or a name. */
  noteChange(): void {
    if (this.#overlap && performance.now() < this.#overlapEndMs) this.#overlap.changes += 1;
  }

  signal(request: bigint): void {
    this.#onSignal.get(request)?.();
  }

  #sleep({ id, pid }: SyncRequest, delayMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      let cancelPoll: (() => void) | undefined;
      const end = (): void => {
        cancelDelay();
        cancelPoll?.();
        this.#onSignal.delete(id);
      };
      const cancelDelay = hostClock.after(delayMs * nsPerMs, () => {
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
}
