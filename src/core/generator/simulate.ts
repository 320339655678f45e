/**
 * Runs a generator without a cluster, clients or waiting, in virtual time and with responses drawn
 * from the seed.
 *
 * For trying out generators and testing their properties. It follows the interpreter's rules (one
 * operation a thread, retirement on `info`, the order of `update` calls), but is a separate loop
 * without promises, so that thousands of runs are fast. The same arguments give the same history.
 */
import { harnessError } from '../errors.ts';
import type { Entry, EntryType, History } from '../history/entry.ts';
import { type Random, seededRandom } from '../random.ts';
import { type Completion, ok } from '../seams/client.ts';
import type { Generator, OperationSpec, ThreadId } from '../seams/generator.ts';
import { nsPerMs, nsPerSecond } from '../time.ts';
import { earliest } from './step.ts';
import { type Threads, threadsOf } from './threads.ts';

export interface Simulation {
  readonly generator: Generator;
  readonly clientThreads: number;
  /** Fault families; by default none. */
  readonly nemeses?: readonly string[];
  /** Used to draw responses; by default a fixed seed. */
  readonly random?: Random;
  /**
   * The response to the n-th operation; by default `ok` with the invocation's value, after 1 to 20
   * ms.
   */
  readonly respond?: (operation: OperationSpec, random: Random, n: number) => SimulatedResponse;
  /** The maximum number of operations; by default 10,000. */
  readonly operationsMax?: number;
  /** The time after which no operation begins; by default an hour. */
  readonly secondsMax?: number;
}

export interface SimulatedResponse {
  readonly latencyNs: number;
  readonly completion: Completion;
}

export interface Simulated {
  readonly history: History;
  /**
   * `limit`: one of the limits was reached. `stuck`: the generator waits for a completion while no
   * operation is open; a real run would fail.
   */
  readonly ended: 'done' | 'limit' | 'stuck';
}

/** Runs until the generator is done and all open operations have completed. */
export function simulate(simulation: Simulation): Simulated {
  const world = new World(simulation);
  let ended: Simulated['ended'] | undefined;
  // Alternates between starting operations and advancing time. Once the generator has ended,
  // nothing more is started, and the loop only completes the open operations.
  for (;;) {
    const dispatched = ended === undefined ? world.dispatch() : {};
    ended ??= dispatched.ended;
    if (!world.advance(dispatched.wakeNs)) break;
  }
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  return {
    history: { header, entries: world.entries, torn: false },
    ended: ended ?? 'stuck',
  };
}

/** The state of one simulation: its clock, its threads, the open operations and the history. */
class World {
  readonly entries: Entry[] = [];
  readonly #threads: Threads;
  readonly #respond: NonNullable<Simulation['respond']>;
  readonly #random: Random;
  readonly #operationsMax: number;
  readonly #timeNsMax: number;
  readonly #open: OpenOperation[] = [];
  #generator: Generator;
  #operations = 0;
  #timeNs = 0;

  constructor(simulation: Simulation) {
    this.#threads = threadsOf(simulation.clientThreads, simulation.nemeses ?? []);
    this.#respond = simulation.respond ?? defaultResponse;
    this.#random = simulation.random ?? seededRandom('simulate');
    this.#operationsMax = simulation.operationsMax ?? 10_000;
    this.#timeNsMax = (simulation.secondsMax ?? 3600) * nsPerSecond;
    this.#generator = simulation.generator;
  }

  /**
   * Begins all operations that are due. Returns when to call again if nothing completes earlier.
   */
  dispatch(): { readonly ended?: Simulated['ended']; readonly wakeNs?: number } {
    while (this.#operations < this.#operationsMax && this.#timeNs < this.#timeNsMax) {
      const step = this.#generator.step(this.#threads.context(this.#timeNs));
      if (step.kind === 'done') return { ended: 'done' };
      this.#generator = step.next;
      if (step.kind === 'pending') {
        const wakeNs = earliest(this.#timeNs, step.untilNs, undefined);
        return wakeNs === undefined ? {} : { wakeNs };
      }
      this.#begin(step.operation);
    }
    return { ended: 'limit' };
  }

  /**
   * Advances to the next completion, or to `wakeNs` if that is earlier. False if there is neither.
   */
  advance(wakeNs: number | undefined): boolean {
    const first = takeEarliest(this.#open, wakeNs);
    if (first === undefined) {
      if (wakeNs === undefined) return false;
      this.#timeNs = wakeNs;
      return true;
    }
    this.#timeNs = first.endNs;
    this.#complete(first);
    return true;
  }

  #begin(operation: OperationSpec): void {
    const thread = operation.thread ?? this.#threads.free[0];
    if (thread === undefined || !this.#threads.claim(thread))
      throw harnessError(`the generator chose thread ${thread}, which is not free`);
    const random = this.#random.fork(String(this.#operations));
    const { latencyNs, completion } = this.#respond(operation, random, this.#operations);
    this.#operations += 1;
    this.#open.push({ thread, operation, completion, endNs: this.#timeNs + latencyNs });
    this.#record(thread, 'invoke', operation, { value: operation.value });
  }

  #complete({ thread, operation, completion }: OpenOperation): void {
    this.#threads.release(thread);
    this.#record(thread, completion.type, operation, outcomeFieldsOf(operation, completion));
    if (completion.type === 'info') this.#threads.retire(thread);
  }

  #record(
    thread: ThreadId,
    type: EntryType,
    operation: OperationSpec,
    outcome: OutcomeFields,
  ): void {
    const entry: Entry = {
      index: this.entries.length,
      timeNs: this.#timeNs,
      process: this.#threads.processOf(thread),
      type,
      f: operation.f,
      ...(operation.key === undefined ? {} : { key: operation.key }),
      ...outcome,
    };
    this.entries.push(entry);
    this.#generator = this.#generator.update(this.#threads.context(this.#timeNs), entry);
  }
}

interface OpenOperation {
  readonly thread: ThreadId;
  readonly operation: OperationSpec;
  readonly completion: Completion;
  readonly endNs: number;
}

type OutcomeFields = Pick<Entry, 'value' | 'error'>;

function outcomeFieldsOf(operation: OperationSpec, completion: Completion): OutcomeFields {
  return completion.type === 'ok'
    ? { value: completion.value }
    : { value: operation.value, error: completion.error };
}

/** Removes and returns the operation that ends first, unless `wakeNs` is earlier. */
function takeEarliest(
  open: OpenOperation[],
  wakeNs: number | undefined,
): OpenOperation | undefined {
  let index = -1;
  for (let i = 0; i < open.length; i++)
    if (index < 0 || open[i]!.endNs < open[index]!.endNs) index = i;
  if (index < 0 || (wakeNs !== undefined && wakeNs < open[index]!.endNs)) return undefined;
  return open.splice(index, 1)[0];
}

const defaultResponse = ({ value }: OperationSpec, random: Random): SimulatedResponse => ({
  latencyNs: random.integer(nsPerMs, 20 * nsPerMs),
  completion: ok(value),
});
