/**
 * Runs a sweep on one cluster, and starts further ones whenever this host has room (ADR 52). Each
 * is a job, which takes its steps from one board, or the round of a further workload.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Plan } from '../../core/model/plan.ts';
import { jobOf, withJob } from '../../core/model/shard.ts';
import { calmStep } from '../../core/model/sweep.ts';
import { planForWorkload } from '../../run/clusters/further-workloads.ts';
import type { Definitions } from '../../run/plan/definitions.ts';
import { sweepSettingsOf } from '../../run/plan/sweep-settings.ts';
import { furtherWorkloadsOf } from '../../run/promises/needed-workloads.ts';
import { WorkBoard } from '../../run/shards/work-board.ts';
import type { ShardEvent } from '../workers/task.ts';
import { HostMeter, roomFor } from './host-room.ts';
import { ShardWorkers } from './shard-workers.ts';
import type { ShardFolders, ShardWork } from './shard-source.ts';

const pollMs = 500;
/** In the course of one sweep. Each further job leaves the clusters younger. */
const jobsMax = 8;
/** A job has its own start, calm step and final reads, so less work than this is not worth one. */
const jobSecondsMin = 35;

export interface GrowthLimits {
  /** How many clusters may run at once. */
  readonly clustersMax: number;
  readonly definitions: Definitions;
}

export const growingJobs = (
  plan: Plan,
  work: ShardWork,
  limits: GrowthLimits,
): Promise<ShardFolders> => new GrowingJobs(plan, work, limits).run();

class GrowingJobs {
  readonly #whole: Plan;
  readonly #limits: GrowthLimits;
  readonly #workers: ShardWorkers;
  readonly #board = new WorkBoard();
  readonly #meter = new HostMeter();
  readonly #beganMs = performance.now();
  readonly #workloads: string[];
  readonly #running = new Map<Plan, Promise<void>>();
  /** Those that have not finished their calm step, which has more load than the others. */
  readonly #starting = new Set<Plan>();
  #jobs = 0;
  #mostAtOnce = 0;
  /** Why the clusters cannot share the host, if the first has shown that in time. */
  #whyAlone: string | undefined;

  constructor(whole: Plan, work: ShardWork, limits: GrowthLimits) {
    this.#whole = whole;
    this.#limits = limits;
    this.#workloads = [...furtherWorkloadsOf(whole)];
    this.#workers = new ShardWorkers({
      ...work,
      onEvent: (plan, event) => {
        this.#observe(plan, event);
        work.onEvent(plan, event);
      },
    });
  }

  async run(): Promise<ShardFolders> {
    this.#startJob();
    while (this.#running.size > 0) {
      await Promise.race([...this.#running.values(), sleep(pollMs, undefined, { ref: false })]);
      for (let room = this.#room(); room > 0; room--) if (!this.#startNext()) break;
    }
    const concurrency = {
      jobs: this.#jobs,
      mostAtOnce: this.#mostAtOnce,
      whyAlone: this.#whyAlone,
    };
    return { ...this.#workers.result(), concurrency };
  }

  #observe(plan: Plan, event: ShardEvent): void {
    if (event.kind === 'step' && event.workLeft !== undefined && event.step !== calmStep.id)
      this.#starting.delete(plan);
    if (event.kind !== 'collision') return;
    if (this.#mostAtOnce === 1) this.#whyAlone ??= event.message;
    else this.#workers.collide(event);
  }

  #room(): number {
    const { size } = this.#running;
    if (this.#workers.isEnding || this.#secondsLeft <= 0) return 0;
    if (size === 0) return 1;
    const free = this.#limits.clustersMax - size;
    const hasWork = this.#workloads.length > 0 || this.#isJobWorthwhile;
    if (this.#whyAlone !== undefined || free === 0) return 0;
    const isReady = this.#starting.size === 0;
    if (isReady && !hasWork) return 0;
    const load = this.#meter.measure();
    return isReady && load !== undefined ? Math.min(free, roomFor(load, size)) : 0;
  }

  /** A workload cannot be divided, so it must not be left to the end. */
  #startNext(): boolean {
    const workload = this.#workloads.shift();
    if (workload !== undefined) this.#startWorkload(workload);
    else if (this.#isJobWorthwhile) this.#startJob();
    else return false;
    return true;
  }

  get #isJobWorthwhile(): boolean {
    const jobs = [...this.#running.keys()].filter(jobOf).length;
    return this.#jobs < jobsMax && this.#board.openSeconds / (jobs + 1) >= jobSecondsMin;
  }

  #startJob(): void {
    const index = ++this.#jobs;
    const job = { index, of: jobsMax, startSeconds: this.#seconds };
    this.#start(withJob(this.#whole, job), index);
  }

  #startWorkload(workload: string): void {
    const plan = planForWorkload(this.#whole, workload, this.#limits.definitions);
    const seconds = this.#secondsLeft;
    this.#start(Number.isFinite(seconds) ? { ...plan, timeLimitSeconds: seconds } : plan);
  }

  #start(plan: Plan, job?: number): void {
    const onRequest = job === undefined ? undefined : this.#board.assign.bind(this.#board, job);
    const running = this.#workers.run(plan, { mayRunAlone: true, onRequest }).finally(() => {
      if (job !== undefined) this.#board.leave(job);
      this.#running.delete(plan);
      this.#starting.delete(plan);
      this.#meter.noteClusters(this.#running.size);
    });
    this.#running.set(plan, running);
    this.#starting.add(plan);
    this.#meter.noteClusters(this.#running.size);
    this.#mostAtOnce = Math.max(this.#mostAtOnce, this.#running.size);
  }

  get #seconds(): number {
    return Math.floor((performance.now() - this.#beganMs) / 1000);
  }

  get #secondsLeft(): number {
    return (sweepSettingsOf(this.#whole).timeLimitSeconds ?? Infinity) - this.#seconds;
  }
}
