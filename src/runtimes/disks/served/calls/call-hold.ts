/** Holds every call of one name, from the first until they are released: a hung disk. */
import type { DiskCall } from '../../../../core/faults/crash-point.ts';
import { isCallAt, type MadeCall } from '../disk-calls.ts';
import { isBeingKilled, killPollMs } from '../pending-kill.ts';

export interface HeldCall {
  readonly pid: number;
  readonly resume: () => void;
  /** Ends it without an effect, because a process cannot die while its call is held. */
  readonly abort: () => void;
}

export class CallHold {
  hasAborted = false;
  #point: DiskCall | undefined;
  /** Present until the first call is held. */
  #end: ((isReached: boolean) => void) | undefined;
  #timer: NodeJS.Timeout | undefined;
  readonly #held = new Set<HeldCall>();

  get point(): DiskCall | undefined {
    return this.#point;
  }

  /** Resolves with true when a call is held, or with false after `disarm`. */
  arm(point: DiskCall): Promise<boolean> {
    this.release();
    this.#point = point;
    return new Promise((end) => {
      this.#end = end;
    });
  }

  /** Has no effect once a call is held. */
  disarm(): void {
    if (this.#end !== undefined) this.release();
  }

  isAt(call: MadeCall): boolean {
    return this.#point !== undefined && isCallAt(call, this.#point);
  }

  hold(call: HeldCall): void {
    this.#held.add(call);
    this.#timer ??= setInterval(() => this.#abortKilled(), 4 * killPollMs);
    this.#end?.(true);
    this.#end = undefined;
  }

  release(): void {
    this.#end?.(false);
    this.#end = undefined;
    this.#point = undefined;
    clearInterval(this.#timer);
    this.#timer = undefined;
    for (const { resume } of this.#held) resume();
    this.#held.clear();
  }

  /** Ends the hold for a node that is dead, unless it still waits for its first call. */
  abandon(): void {
    for (const call of this.#held) this.#abort(call);
    if (this.#end === undefined) this.release();
  }

  #abortKilled(): void {
    for (const call of this.#held) if (isBeingKilled(call.pid)) this.#abort(call);
  }

  #abort(call: HeldCall): void {
    this.hasAborted = true;
    this.#held.delete(call);
    call.abort();
  }
}
