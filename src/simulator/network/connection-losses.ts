/**
 * Resets connections at random times, as a Poisson process.
 *
 * The times must not depend on which other connections exist: otherwise leaving out one operation
 * would change the losses of all others. So each link (the direction from one host to another) has
 * numbered slots, and each slot has its own seeded sequence of loss times. A connection takes the
 * first free slot of its link, and is reset if it is still open at that slot's next loss time.
 */
import { present } from '../../core/data/present.ts';
import type { Random } from '../../core/random.ts';
import type { InjectedReset } from '../../core/model/simulated-record.ts';
import { nsPerMs } from '../../core/time.ts';
import { toWholeNs, type VirtualTime } from '../clock/virtual-time.ts';
import type { SimulatedConnection } from './connection.ts';
import { summarizeRequestPart } from './describe-bytes.ts';
import type { SimulatedLink } from './link.ts';

const msPerHour = 3_600_000;

export class ConnectionLosses {
  /**
   * The resets so far, for the report. Those of dsp's own connections (link probes and the
   * controller's requests) are left out.
   */
  readonly resets: InjectedReset[] = [];
  /** While this is false, scheduled resets are skipped. */
  isActive = true;
  readonly #time: VirtualTime;
  readonly #random: Random;
  readonly #perHour: number;
  readonly #slots = new Map<SimulatedLink, Slot[]>();

  /** `perHour`: how often a permanently open connection breaks. */
  constructor(time: VirtualTime, random: Random, perHour: number) {
    this.#time = time;
    this.#random = random;
    this.#perHour = perHour;
  }

  /** Schedules the loss of a new connection. */
  schedule(connection: SimulatedConnection): void {
    if (this.#perHour === 0) return;
    const slots = this.#slotsOf(connection.forward);
    let slot = slots.find((each) => each.connection === undefined);
    if (slot === undefined) {
      const { from, to } = connection.forward;
      slot = new Slot(this.#random.fork(`${from}→${to}/${slots.length}`), this.#perHour);
      slots.push(slot);
    }
    slot.connection = connection;
    const { nowMs } = this.#time;
    this.#time.schedule(slot.nextLossMs(nowMs) - nowMs, slot.loss(this.#break));
  }

  /**
   * Resets and records a connection whose loss time has come. The loss is postponed to the next
   * loss time if losses are off, or if a fault has left the connection dead or read-only: a reset
   * would replace that connection for the program, and hide that it fails to do so itself.
   */
  readonly #break = (connection: SimulatedConnection): void => {
    if (!this.isActive || connection.needsReplacement) {
      this.release(connection);
      return this.schedule(connection);
    }
    const { from, to } = connection.forward;
    const { process, state } = connection.dialler;
    if (from !== 'controller' && process.isProbe !== true && state !== 'closed') {
      const atNs = Math.round(this.#time.nowMs * nsPerMs);
      const unanswered = connection.unanswered && summarizeRequestPart(connection.unanswered);
      this.resets.push({ atNs, from, to, ...present({ unanswered }) });
    }
    connection.break('reset');
  };

  /** Frees the slot of a connection that is closed. */
  release(connection: SimulatedConnection): void {
    const slots = this.#slots.get(connection.forward);
    const slot = slots?.find((each) => each.connection === connection);
    if (slot !== undefined) slot.connection = undefined;
  }

  #slotsOf(link: SimulatedLink): Slot[] {
    const existing = this.#slots.get(link);
    if (existing !== undefined) return existing;
    const slots: Slot[] = [];
    this.#slots.set(link, slots);
    return slots;
  }
}

/** One sequence of loss times, which the connections of a link use one after another. */
class Slot {
  connection: SimulatedConnection | undefined;
  readonly #random: Random;
  readonly #perHour: number;
  /** The latest loss time that has been drawn. */
  #lossMs = 0;
  /** Counts the scheduled losses, so that the callback of an earlier one can tell it is stale. */
  #uses = 0;

  constructor(random: Random, perHour: number) {
    this.#random = random;
    this.#perHour = perHour;
  }

  /**
   * Returns a function that breaks the current connection, if it is still open by then. It does not
   * refer to the connection, because most are closed long before and should not stay in memory.
   */
  loss(breakConnection: (connection: SimulatedConnection) => void): () => void {
    const use = ++this.#uses;
    return () => {
      if (use === this.#uses && this.connection !== undefined) breakConnection(this.connection);
    };
  }

  /**
   * The time of the first loss after `nowMs`, which must not decrease between calls. Like all
   * events, a loss is at a whole nanosecond. Otherwise it could happen a fraction early and be due
   * again at the same moment for the replacement connection, in an endless loop.
   */
  nextLossMs(nowMs: number): number {
    while (this.#lossMs <= nowMs) {
      // The gaps of a Poisson process have an exponential distribution.
      const afterMs = (-Math.log(1 - this.#random.fraction()) * msPerHour) / this.#perHour;
      this.#lossMs = toWholeNs(this.#lossMs + afterMs);
    }
    return this.#lossMs;
  }
}
