/**
 * Freezes a served disk when a chosen crash point is reached, and the disk offers a chosen state. A
 * frozen disk holds every change without a reply, so the node is killed with its files exactly as
 * they were at that point.
 *
 * The kernel does not let a process die while the file system holds one of its requests. So a held
 * request fails as soon as its thread has a pending SIGKILL, and the program never sees the error.
 */
import {
  type CrashMoment,
  type CrashPoint,
  type DiskCall,
} from '../../../core/faults/crash-point.ts';
import { allKept } from '../../../core/faults/crash-state.ts';
import { harshestState, type StateChoice } from '../../../core/faults/point-states.ts';
import type { CallRecord, KeyedState } from './call-record.ts';
import { isCallAt } from './disk-calls.ts';
import { isBeingKilled, killPollMs } from './pending-kill.ts';

/** A request is held no longer than this, in case its thread cannot be seen in /proc. */
const holdMsMax = 5000;

interface HeldRequest {
  readonly pid: number;
  readonly sinceMs: number;
  readonly fail: () => void;
}

interface Arming {
  readonly point: CrashPoint;
  readonly choice: StateChoice | undefined;
  readonly end: (isReached: boolean) => void;
  firstPassMs?: number;
}

export class CrashTrap {
  /** The state that was chosen when the disk last froze; undefined if it is left to chance. */
  chosen: KeyedState | undefined;
  readonly #record: CallRecord;
  #armed: Arming | undefined;
  /** Present while the disk is frozen. */
  #timer: NodeJS.Timeout | undefined;
  readonly #held = new Set<HeldRequest>();

  constructor(record: CallRecord) {
    this.#record = record;
  }

  /** Resolves with true when the disk has frozen at the point, or with false after `disarm`. */
  arm(point: CrashPoint, choice?: StateChoice): Promise<boolean> {
    this.disarm();
    return new Promise((end) => {
      this.#armed = { point, choice, end };
    });
  }

  disarm(): void {
    this.#armed?.end(false);
    this.#armed = undefined;
  }

  /**
   * Called before and after each request that changes the disk. If it returns true, the request
   * gets no reply except through `fail`.
   */
  holds(moment: CrashMoment, call: DiskCall | undefined, pid: number, fail: () => void): boolean {
    if (this.#timer === undefined) {
      if (call === undefined || !this.#freezesAt({ ...call, moment })) return false;
      // The call returns if data is to be lost, so that the node can acknowledge that data.
      if (moment === 'after' && (this.chosen?.name ?? allKept) !== allKept) return false;
    }
    this.#held.add({ pid, sinceMs: performance.now(), fail });
    return true;
  }

  /** Like `holds`, after a line of the node's log. A frozen disk lets other lines pass. */
  holdsLine(line: DiskCall, pid: number, release: () => void): boolean {
    if (this.#timer !== undefined || !this.#freezesAt({ ...line, moment: 'after' })) return false;
    this.#held.add({ pid, sinceMs: performance.now(), fail: release });
    return true;
  }

  #freezesAt(point: CrashPoint): boolean {
    this.#record.visit(point);
    const armed = this.#armed;
    if (armed?.point.moment !== point.moment) return false;
    if (!isCallAt(point, armed.point)) return false;
    const { choice } = armed;
    armed.firstPassMs ??= performance.now();
    const waitedMs = performance.now() - armed.firstPassMs;
    this.chosen = choice && chooseState(this.#record.statesNow(), choice, waitedMs);
    if (choice !== undefined && this.chosen === undefined) return false;
    this.#armed = undefined;
    this.#timer = setInterval(() => this.#releaseKilled(), killPollMs);
    armed.end(true);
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

function chooseState(
  offered: readonly KeyedState[],
  { name, except = [], patienceMs = Infinity }: StateChoice,
  waitedMs: number,
): KeyedState | undefined {
  const untried = offered.filter(({ key }) => !except.includes(key));
  const wanted = untried.find((state) => name === harshestState || state.name === name);
  if (wanted !== undefined || waitedMs < patienceMs) return wanted;
  // The crash for this state may be a kill, which can make no other.
  return name === allKept ? offered.at(-1) : (untried[0] ?? offered[0]);
}
