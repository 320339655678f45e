/**
 * Builds the generators for the steps of a sweep, a run that tries one fault at a time: a steady
 * load, and short surges of concurrent actions.
 *
 * A generator is normally an immutable value: `step` offers an operation together with the
 * generator that follows it. These share state instead: all take their actions from one sequence,
 * so that ids stay unique and keys fresh from step to step.
 */
import { any } from '../../core/generator/any.ts';
import { eachThread } from '../../core/generator/each-thread.ts';
import { limit } from '../../core/generator/limit.ts';
import { onThreads } from '../../core/generator/on-threads.ts';
import { rate, stagger } from '../../core/generator/pace.ts';
import { sequence } from '../../core/generator/sequence.ts';
import { done, mapNext, nothing } from '../../core/generator/step.ts';
import { sleep, timeLimit } from '../../core/generator/time-limit.ts';
import { map } from '../../core/generator/transform.ts';
import { isClient, isNemesis, type Entry, type Key } from '../../core/history/entry.ts';
import type { Random } from '../../core/random.ts';
import type { Generator, Step } from '../../core/seams/generator.ts';
import type { LoadSettings } from './calibration.ts';

/** One reading action on one key. */
export interface KeyRead {
  readonly action: string;
  readonly key: Key;
}

/** The steady load runs this long before the fault begins. */
const leadSeconds = 0.2;
const idleSeconds = 1;
const surgeClientsMax = 12;

/** Restricts the generator to the client threads 0 to `count` - 1. */
export const onFirstClients = (count: number, generator: Generator): Generator =>
  onThreads((thread) => typeof thread === 'number' && thread < count, generator, 'client');

export class SweepLoad {
  readonly #random: Random;
  readonly #maySurge: boolean;
  /** The workload's actions that have not been invoked yet. */
  #remaining: Generator;
  /**
   * The last action that was offered. A paced generator peeks at an action before it is due, so
   * only its invocation consumes it.
   */
  #offered: Step | undefined;
  /** The number of starts and stops of faults that have completed. */
  #faultOperations = 0;
  /** The number of steady loads built so far, which gives each its own random stream. */
  #pacedLoadCount = 0;
  /** A view of `#remaining` that all loads share. It never advances by itself: `note` does that. */
  readonly #actions: Generator = {
    step: (context) => {
      const step = this.#remaining.step(context);
      if (step.kind === 'operation') this.#offered = step;
      return mapNext(step, () => this.#actions);
    },
    update: () => this.#actions,
  };

  constructor(actions: Generator, random: Random, maySurge: boolean) {
    this.#remaining = actions;
    this.#random = random;
    this.#maySurge = maySurge;
  }

  /**
   * Counts fault operations, and consumes the offered action once it is invoked. Must be called
   * with every entry of the history.
   */
  note({ process, type, value }: Entry): void {
    if (isNemesis(process) && type !== 'invoke') this.#faultOperations += 1;
    if (!isClient(process) || type !== 'invoke' || this.#offered?.kind !== 'operation') return;
    if (this.#offered.operation.value === value) this.#remaining = this.#offered.next;
  }

  /** One action on each thread, all at once. */
  burst(threads: number): Generator {
    return onFirstClients(threads, eachThread(limit(1, this.#actions)));
  }

  /** These actions on these keys, one after the other, on each thread. */
  onKeys(threads: number, reads: readonly KeyRead[]): Generator {
    const one = ({ action: f, key }: KeyRead): Generator =>
      limit(
        1,
        map(({ value }) => ({ f, key, value }), this.#actions),
      );
    return onFirstClients(threads, eachThread(sequence(reads.map(one))));
  }

  /** The load of the step without a fault, with one surge in the middle. */
  calm(settings: LoadSettings, seconds: number): Generator {
    const surge = sequence([sleep(seconds / 2), this.#surge(settings, 4)]);
    return timeLimit(seconds, any(this.#paced(settings), surge));
  }

  /** The workload's actions on the threads that `clients` allows at the time. */
  unpaced(clients: () => number): Generator {
    return onThreads(
      (thread) => typeof thread === 'number' && thread < clients(),
      this.#actions,
      'client',
    );
  }

  /**
   * The load until the next fault has been healed. It calls `onDue` during a surge: at the steady
   * rate, a kill would often find no request in flight. `afterHealing` follows that load without
   * waiting for its open actions.
   */
  around(onDue: () => void, settings: LoadSettings, afterHealing?: Generator): Generator {
    const completedBefore = this.#faultOperations;
    const hasStarted = () => this.#faultOperations > completedBefore;
    const hasHealed = () => this.#faultOperations > completedBefore + 1;
    const load = until(hasHealed, this.#paced(settings));
    // Beside the steady load: a pause, a short surge, then the fault while a second surge lasts.
    return any(
      afterHealing ? sequence([load, afterHealing]) : load,
      sequence([
        sleep(leadSeconds),
        this.#surge(settings, 2),
        calling(onDue),
        until(hasStarted, this.#surge(settings, 6)),
      ]),
    );
  }

  /**
   * Like `around`, but the fault begins when the service is idle. Its consumers are then in their
   * blocking calls, where no other step finds them.
   */
  afterPause(onDue: () => void, settings: LoadSettings): Generator {
    const completedBefore = this.#faultOperations;
    const hasHealed = () => this.#faultOperations > completedBefore + 1;
    return sequence([
      sleep(idleSeconds),
      calling(onDue),
      sleep(idleSeconds),
      until(hasHealed, this.#paced(settings)),
    ]);
  }

  /** Actions at equal intervals. */
  even(clients: number, opsPerSec: number): Generator {
    return onFirstClients(clients, rate(opsPerSec, this.#actions));
  }

  /** The steady load: actions at the given rate, or without pauses if that is 0. */
  #paced({ clients, rateOpsPerSec }: LoadSettings): Generator {
    const random = this.#random.fork(String(this.#pacedLoadCount++));
    const actions = this.#actions;
    const paced = rateOpsPerSec === 0 ? actions : stagger(random, rateOpsPerSec, actions);
    return onFirstClients(clients, paced);
  }

  /**
   * About `rounds` actions for each of several clients, without pauses. Empty if surges are off.
   */
  #surge({ clients }: LoadSettings, rounds: number): Generator {
    const count = Math.min(clients, surgeClientsMax);
    return this.#maySurge ? onFirstClients(count, limit(rounds * count, this.#actions)) : nothing;
  }
}

/** Ends the generator as soon as `isOver` returns true. */
export const until = (isOver: () => boolean, generator: Generator): Generator => ({
  step: (context) =>
    isOver() ? done : mapNext(generator.step(context), (next) => until(isOver, next)),
  update: (context, entry) => until(isOver, generator.update(context, entry)),
});

/** Calls `onDue` when its turn has come, and ends. */
const calling = (onDue: () => void): Generator => ({
  step() {
    onDue();
    return done;
  },
  update: () => calling(onDue),
});
