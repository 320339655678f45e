/**
 * Runs the shards of one sweep on this machine, each in a worker process. Until they are merged
 * they are ordinary runs in the results folder, so their histories outlive a `kill -9`.
 */
import { setMaxListeners } from 'node:events';
import { rmSync } from 'node:fs';
import { type DspError, environmentError, harnessError, usageError } from '../../core/errors.ts';
import type { Plan } from '../../core/model/plan.ts';
import { traitsOf } from '../../core/model/runtime-traits.ts';
import { othersKeepGoing } from '../../run/plan/sweep-settings.ts';
import { failureKindsOf, verdictIn } from '../fingerprint.ts';
import { fails } from '../policy.ts';
import { memoryMegabytesOf } from '../runtime.ts';
import type {
  BriefVerdict,
  ShardEvent,
  ShardSettings,
  Task,
  TaskOutcome,
} from '../workers/task.ts';
import { openWorker, type ShardWatch } from '../workers/worker.ts';
import { type ShardFolders, shardLabel, shardSecondsMax, type ShardWork } from './shard-source.ts';

type Collision = Extract<ShardEvent, { readonly kind: 'collision' }>;
type ShardOptions = Pick<ShardSettings, 'mayRunAlone'> & Pick<ShardWatch, 'onRequest'>;

export class ShardWorkers {
  readonly #work: ShardWork;
  readonly #found = new AbortController();
  readonly #collided = new AbortController();
  readonly #signal: AbortSignal;
  readonly #stopNow: AbortSignal;
  readonly #created: string[] = [];
  /** In the order of their starts. A shard has a folder here once it is judged. */
  readonly #folders = new Map<Plan, string | undefined>();
  readonly #errors: DspError[] = [];
  #runningCount = 0;
  #hasFailedRun = false;

  constructor(work: ShardWork) {
    this.#work = work;
    this.#signal = AbortSignal.any([work.signal]);
    this.#stopNow = AbortSignal.any([work.stopNow, this.#collided.signal]);
    setMaxListeners(0, this.#found.signal, this.#signal, this.#stopNow);
  }

  /** A further shard would be stopped at once, or could not complete the sweep. */
  get isEnding(): boolean {
    const signals = [this.#found.signal, this.#signal, this.#stopNow];
    return signals.some(({ aborted }) => aborted) || this.#hasFailedRun;
  }

  async run(plan: Plan, { onRequest, ...options }: ShardOptions = {}): Promise<void> {
    const { settings, outFolder, onNote } = this.#work;
    const shard = { ...settings, ...options };
    const task: Task = { mode: 'run', plan, shard, outFolder, secondsMax: shardSecondsMax };
    const onEvent = (event: ShardEvent): void => {
      if (event.kind === 'folder') this.#created.push(event.folder);
      if (event.kind === 'collision' && !options.mayRunAlone) this.collide(event);
      this.#work.onEvent(plan, event);
    };
    this.#folders.set(plan, undefined);
    this.#runningCount += 1;
    await using worker = openWorker({ memoryMegabytes: memoryMegabytesOf(plan), sharesHost: true });
    const stop = (): void => void worker[Symbol.asyncDispose]();
    this.#stopNow.addEventListener('abort', stop);
    const watch = { onEvent, onRequest, endSteps: this.#found.signal };
    const outcome = await worker.run(task, this.#signal, onNote, watch);
    this.#stopNow.removeEventListener('abort', stop);
    this.#runningCount -= 1;
    if (!this.#stopNow.aborted) this.#noteOutcome(plan, outcome);
  }

  /** Ends all shards at once, because they may have corrupted each other. */
  collide({ message, hint }: Collision): void {
    this.#collided.abort(usageError(`--jobs: ${message}`, hint));
  }

  /** Call it when all have ended. Throws a usage error after a collision. */
  result(): ShardFolders {
    if (this.#collided.signal.aborted) {
      for (const folder of this.#created) rmSync(folder, { recursive: true, force: true });
      throw this.#collided.signal.reason;
    }
    const folders = [...this.#folders.values()].filter((folder) => folder !== undefined);
    return { folders, errors: this.#errors, [Symbol.dispose]: () => {} };
  }

  #noteOutcome(plan: Plan, outcome: TaskOutcome): void {
    const { settings, onEnd, onNote } = this.#work;
    if (outcome.how !== 'judged') {
      onEnd(plan, outcome.how);
      this.#hasFailedRun = true;
      const errorOf = outcome.how === 'failed' ? environmentError : harnessError;
      if (!this.#signal.aborted)
        this.#errors.push(errorOf(`${shardLabel(plan)}: ${outcome.message}`));
      return;
    }
    const { verdict } = outcome;
    const wasStopped = this.#found.signal.aborted;
    this.#folders.set(plan, outcome.folder);
    this.#hasFailedRun ||= verdict.error !== undefined;
    onEnd(plan, wasStopped && verdict.verdict === 'unknown' ? 'stopped' : verdict.verdict);
    if (wasStopped || !endsSweep(plan, verdict, settings)) return;
    if (this.#runningCount > 0)
      onNote(`${shardLabel(plan)} has a violation: the others end after their current step`);
    this.#found.abort();
  }
}

/** Whether a whole sweep would have ended at this verdict. A simulated one runs all its steps. */
function endsSweep(plan: Plan, verdict: BriefVerdict, settings: ShardSettings): boolean {
  if (traitsOf(plan.runtime).isVirtual) return false;
  if (othersKeepGoing(plan) && !settings.stopOnViolation) return false;
  return failureKindsOf(verdict).some(
    (kind) => verdictIn(kind.fingerprint) === 'invalid' && fails(kind, settings.policy),
  );
}
