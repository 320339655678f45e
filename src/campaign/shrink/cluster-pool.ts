/**
 * Runs plans on real clusters, in the order of the calls. Several run side by side once a run has
 * shown that they share no file or port, and only while cores are idle: an overloaded host changes
 * which bugs show.
 */
import { availableParallelism } from 'node:os';
import { setTimeout as delay } from 'node:timers/promises';
import type { Plan } from '../../core/model/plan.ts';
import { timerMsMax } from '../../judge/child.ts';
import type { TaskOutcome } from '../workers/task.ts';
import { openWorker, type Worker } from '../workers/worker.ts';
import { watchIdleCores } from './idle-cores.ts';

const pollMs = 100;
/** Long enough for the cluster that started last to show its load. */
const sampleMs = 2000;
const idleCoresMin = 0.7;
const clustersMax = 5;

export class ClusterPool implements AsyncDisposable {
  /** The most clusters that have run at once. */
  peak = 1;
  /** Why clusters cannot run side by side, if a run has shown that. */
  collision: string | undefined;
  readonly #jobs: number | undefined;
  readonly #idleWorkers: Worker[] = [];
  #running = 0;
  #isChecked = false;
  #lastAdmission: Promise<void> = Promise.resolve();

  /** With `jobs`, that many run at once, however busy the host is. */
  constructor(jobs: number | undefined) {
    this.#jobs = jobs;
  }

  /** Undefined if the signal aborts, which stops the cluster at once. */
  async run(plan: Plan, outFolder: string, signal: AbortSignal): Promise<TaskOutcome | undefined> {
    this.#lastAdmission = this.#lastAdmission.then(() => this.#admit(signal));
    await this.#lastAdmission;
    try {
      return signal.aborted ? undefined : await this.#execute(plan, outFolder, signal);
    } finally {
      this.#running -= 1;
    }
  }

  /** Every `run` must have settled. */
  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#idleWorkers.map(async (worker) => worker[Symbol.asyncDispose]()));
  }

  async #admit(signal: AbortSignal): Promise<void> {
    const limit = this.#jobs ?? Math.min(clustersMax, 2 * availableParallelism());
    let idleCores = watchIdleCores();
    for (let polls = 1; this.#running > 0 && !signal.aborted; polls++) {
      const hasRoom = this.#isChecked && this.collision === undefined && this.#running < limit;
      if (hasRoom && this.#jobs !== undefined) break;
      if ((polls * pollMs) % sampleMs === 0) {
        if (hasRoom && idleCores() >= idleCoresMin) break;
        idleCores = watchIdleCores();
      }
      await delay(pollMs);
    }
    this.#running += 1;
  }

  async #execute(
    plan: Plan,
    outFolder: string,
    signal: AbortSignal,
  ): Promise<TaskOutcome | undefined> {
    this.peak = Math.max(this.peak, this.#running);
    const options = { memoryMegabytes: plan.checkMemoryMegabytes, sharesHost: this.#jobs !== 1 };
    const worker = this.#idleWorkers.pop() ?? openWorker(options);
    let stopping: PromiseLike<void> | undefined;
    const stop = (): void => {
      stopping = worker[Symbol.asyncDispose]();
    };
    signal.addEventListener('abort', stop, { once: true });
    const task = { mode: 'run', plan, outFolder, isWatched: true, secondsMax: Infinity } as const;
    const outcome = await worker.run(task, signal);
    signal.removeEventListener('abort', stop);
    if (stopping !== undefined) {
      await stopping;
      return undefined;
    }
    this.#idleWorkers.push(worker);
    if (outcome.how === 'judged' && outcome.verdict.verdict !== 'error') {
      this.collision ??= outcome.collision;
      this.#isChecked = !plan.roles?.some(({ external }) => external);
    }
    return outcome;
  }
}

/** Aborts with `signal`, or at a `performance.now()` time. */
export function signalUntil(deadlineMs: number, signal: AbortSignal): AbortSignal {
  const leftMs = Math.min(deadlineMs - performance.now(), timerMsMax);
  if (leftMs <= 0) return AbortSignal.abort();
  const timeout = new AbortController();
  setTimeout(() => timeout.abort(), leftMs).unref();
  return AbortSignal.any([signal, timeout.signal]);
}
