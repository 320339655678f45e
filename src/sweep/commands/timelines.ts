/**
 * Which commands may share a cluster. Antithesis calls one history of a system a timeline. It has
 * one `first_` command, and either parallel and serial drivers or one run of one singleton driver.
 * It ends with one check, which may destroy the data. A sweep performs all its steps with each such
 * set of commands.
 */
import type { Step } from '../step.ts';
import type { Baseline } from './baseline.ts';
import { isCheck, type TestCommand } from './template.ts';

export interface Timeline {
  /** They repeat. Beside a singleton, these are only the `anytime_` commands. */
  readonly repeated: readonly TestCommand[];
  readonly singleton?: TestCommand;
  readonly check?: TestCommand;
}

export function timelinesOf(commands: readonly TestCommand[]): Timeline[] {
  const ofKinds = (...kinds: TestCommand['kind'][]): TestCommand[] =>
    commands.filter(({ kind }) => kinds.includes(kind));
  const drivers = ofKinds('parallel_driver', 'serial_driver');
  const watchers = ofKinds('anytime');
  const ofSingletons = ofKinds('singleton_driver').map((singleton): Timeline => ({
    repeated: watchers,
    singleton,
  }));
  const hasOnlySingletons = drivers.length === 0 && ofSingletons.length > 0;
  const ofDrivers = hasOnlySingletons ? [] : [{ repeated: [...drivers, ...watchers] }];
  const loads = [...ofDrivers, ...ofSingletons];
  const checks = commands.filter(isCheck);
  const withEachCheck = (load: Timeline): Timeline[] =>
    Array.from(checks, (check) => ({ ...load, check }));
  return checks.length === 0 ? loads : loads.flatMap(withEachCheck);
}

/** Whether a cluster can take only one step. */
export const isSingleUse = ({ singleton, check }: Timeline): boolean =>
  singleton !== undefined || check !== undefined;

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

  /** Moves on to the next timeline, and returns its steps; none after the last. */
  advance(): readonly Step[] {
    if (this.#left.length === 1 || this.#steps.size === 0) return [];
    this.#left.shift();
    this.baseline = undefined;
    this.startsLate = false;
    return [...this.#steps.values()];
  }
}
