import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scaled } from '../../test/support/size.ts';
import type { SweepMarks } from '../core/model/sweep.ts';
import { Job } from '../run/shards/job.ts';
import { WorkBoard } from '../run/shards/work-board.ts';
import { JobSteps } from './job-steps.ts';
import { stepNamed } from './planner/system.fixture.ts';
import type { Step } from './step.ts';
import { Timings } from './timings.ts';
import { role } from './toy-cluster.fixture.ts';

const ids = [
  'kill:leader',
  'kill:all',
  'pause:leader',
  'partition:leader-alone',
  'power-loss:all',
  'kill:follower',
  'storm:all',
];
const steps = ids.map((id) => stepNamed(id));
const bounds = { recoveryBoundSeconds: 20, isBoundFixed: false, startSeconds: () => 0 };

/** Asks for its steps as the runner does. */
class ToyJob {
  readonly done: string[] = [];
  readonly ceded: string[] = [];
  readonly timings = new Timings(bounds);
  isOver = false;
  readonly #own: Step[] = [];
  readonly #shared: JobSteps;
  readonly #leave: () => void;

  constructor(board: WorkBoard, index: number) {
    const job = new Job(async (request) => board.assign(index, request));
    const note = (_: string, value: unknown): void =>
      void this.ceded.push(...(value as SweepMarks['sweep-ceded']).steps);
    const context = { job, state: { note }, timings: this.timings, implied: [] };
    this.#shared = new JobSteps(context, steps);
    this.#leave = () => board.leave(index);
  }

  async runStep(): Promise<void> {
    if (this.isOver) return;
    await this.#shared.fill(this.#own);
    if (this.#own.length === 0) await this.#shared.fillWithClosing(this.#own);
    const step = this.#own.shift();
    if (step) this.done.push(step.name.id);
    if (step?.measures === 'failover')
      this.timings.noteFailover(role, { seconds: 8, isSilent: false });
    this.isOver = this.#own.length + this.#shared.waiting.length === 0;
    if (this.isOver) this.#leave();
  }
}

/** Each turn names the job that runs a step. A job joins at its first turn. */
async function sweep(turns: readonly number[]): Promise<ToyJob[]> {
  const board = new WorkBoard();
  const jobs = new Map<number, ToyJob>();
  for (const index of turns) {
    if (!jobs.has(index)) jobs.set(index, new ToyJob(board, index));
    await jobs.get(index)!.runStep();
  }
  for (let round = 0; round <= steps.length; round++)
    for (const job of jobs.values()) await job.runStep();
  return [...jobs.values()];
}

test('a single job runs all steps in their order', async () => {
  const [job] = await sweep([1]);
  expect(job).toMatchObject({ done: ids, ceded: [] });
});

test('however jobs join and take turns, each step runs once, and each job accounts for it', () =>
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 1 }), async (turns) => {
      const jobs = await sweep(turns);
      const owned = jobs.flatMap(({ done, ceded }) => done.filter((id) => !ceded.includes(id)));
      expect(owned.toSorted()).toEqual(ids.toSorted());
      for (const { done, ceded, isOver } of jobs) {
        expect(isOver).toBe(true);
        expect(new Set([...done, ...ceded])).toEqual(new Set(ids));
      }
    }),
    { numRuns: scaled(2000) },
  ));

test('a job inherits a failover that another has reported', async () => {
  const [, second] = await sweep([1, 1, 2]);
  expect(second!.done).not.toContain('kill:leader');
  expect(second!.timings.outageSeconds(role)).toBe(12);
});

test('a job measures the failover itself if no other has yet', async () => {
  const [, second] = await sweep([1, 2]);
  expect(second!.done[0]).toBe('kill:leader');
});
