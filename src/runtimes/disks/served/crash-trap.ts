/**
 * Counts the calls to a served disk, and freezes the disk when a chosen crash point is reached. A
 * frozen disk holds every change without a reply, so the node is killed with its files exactly as
 * they were at that point.
 *
 * The kernel does not let a process die while the file system holds one of its requests. So a held
 * request fails as soon as its thread has a pending SIGKILL, and the program never sees the error.
 */
import {
  type CountedDiskCall,
  type CrashMoment,
  type CrashPoint,
  type DiskCall,
  diskCallName,
} from '../../../core/faults/crash-point.ts';
import { isBeingKilled, killPollMs } from './pending-kill.ts';

/** Bounds the memory for a server whose files have random names. */
const callsMax = 200;
/** A request is held no longer than this, in case its thread cannot be seen in /proc. */
const holdMsMax = 5000;

interface HeldRequest {
  readonly pid: number;
  readonly sinceMs: number;
  readonly fail: () => void;
}

export class CrashTrap {
  readonly #calls = new Map<string, CountedDiskCall>();
  #armed: { readonly point: CrashPoint; readonly end: (isReached: boolean) => void } | undefined;
  /** Present while the disk is frozen. */
  #timer: NodeJS.Timeout | undefined;
  readonly #held = new Set<HeldRequest>();

  get calls(): readonly CountedDiskCall[] {
    return [...this.#calls.values()];
  }

  count(call: DiskCall): void {
    const name = diskCallName(call);
    const earlier = this.#calls.get(name)?.count ?? 0;
    if (earlier > 0 || this.#calls.size < callsMax)
      this.#calls.set(name, { ...call, count: earlier + 1 });
  }

  /** Resolves with true when the disk has frozen at the point, or with false after `disarm`. */
  arm(point: CrashPoint): Promise<boolean> {
    this.disarm();
    return new Promise((end) => {
      this.#armed = { point, end };
    });
  }

  disarm(): void {
    this.#armed?.end(false);
    this.#armed = undefined;
  }

  /** When a request that changes the disk must be held; undefined if it proceeds as usual. */
  momentToHold(call: DiskCall | undefined): CrashMoment | undefined {
    if (this.#timer !== undefined) return 'before';
    const point = this.#armed?.point;
    if (point === undefined || call === undefined) return undefined;
    return diskCallName(call) === diskCallName(point) ? point.moment : undefined;
  }

  /**
   * Freezes the disk and holds the request. Returns false, and does neither, if the trap was
   * disarmed while a slow request was carried out.
   */
  hold(pid: number, fail: () => void): boolean {
    if (this.#armed === undefined && this.#timer === undefined) return false;
    this.#armed?.end(true);
    this.#armed = undefined;
    this.#timer ??= setInterval(() => this.#releaseKilled(), killPollMs);
    this.#held.add({ pid, sinceMs: performance.now(), fail });
    return true;
  }

  /** Ends the freeze. The node must be dead. */
  thaw(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    for (const { fail } of this.#held) fail();
    this.#held.clear();
  }

  #releaseKilled(): void {
    for (const request of this.#held) {
      const isOverdue = performance.now() - request.sinceMs > holdMsMax;
      if (!isOverdue && !isBeingKilled(request.pid)) continue;
      this.#held.delete(request);
      request.fail();
    }
  }
}
