/**
 * Which commands may share a cluster. Antithesis calls one history of a system a timeline. It has
 * one `first_` command, and either parallel and serial drivers or one run of one singleton driver.
 * No driver follows a check. A sweep performs all its steps with each such set of commands.
 */
import type { Step } from '../step.ts';
import type { Baseline } from './baseline.ts';
import { isCheck, type TestCommand } from './template.ts';

export interface Timeline {
  /** They repeat. Beside a singleton, these are only the `anytime_` commands. */
  readonly repeated: readonly TestCommand[];
  readonly singleton?: TestCommand;
  readonly checks: readonly TestCommand[];
}

export function timelinesOf(commands: readonly TestCommand[]): Timeline[] {
  const ofKinds = (...kinds: TestCommand['kind'][]): TestCommand[] =>
    commands.filter(({ kind }) => kinds.includes(kind));
  const drivers = ofKinds('parallel_driver', 'serial_driver');
  const watchers = ofKinds('anytime');
  const checks = commands.filter(isCheck);
  const ofSingletons = ofKinds('singleton_driver').map((singleton): Timeline => ({
    repeated: watchers,
    singleton,
    checks,
  }));
  if (drivers.length === 0 && ofSingletons.length > 0) return ofSingletons;
  return [{ repeated: [...drivers, ...watchers], checks }, ...ofSingletons];
}

/** Whether a cluster can take only one step. */
export const isSingleUse = ({ singleton, checks }: Timeline): boolean =>
  singleton !== undefined || checks.length > 0;

/** What the clusters of one sweep pass on to each other. */
export class Timelines {
  readonly first: TestCommand | undefined;
  /** Of the current timeline, once a cluster has measured it. */
  baseline: Baseline | undefined;
  /** The drivers ask for a quiet period so soon that they must start after the fault. */
  startsLate = false;
  readonly #left: Timeline[];
  readonly #steps = new Map<string, Step>();

  constructor(commands: readonly TestCommand[], first: TestCommand | undefined) {
    this.first = first;
    this.#left = timelinesOf(commands);
  }

  get current(): Timeline {
    return this.#left[0]!;
  }

  noteStep(step: Step): void {
    this.#steps.set(step.name.id, step);
  }

  /** A check may destroy what the next one needs. That one and the rest get their own timeline. */
  splitBefore(check: TestCommand): void {
    const { current } = this;
    const index = current.checks.indexOf(check);
    this.#left.splice(
      0,
      1,
      { ...current, checks: current.checks.slice(0, index) },
      { ...current, checks: current.checks.slice(index) },
    );
  }

  /** Moves on to the next timeline, and returns its steps; none after the last. */
  advance(): readonly Step[] {
    if (this.#left.length === 1 || this.#steps.size === 0) return [];
    this.#left.shift();
    this.baseline = undefined;
    this.startsLate = false;
    return [...this.#steps.values()];
  }
}
