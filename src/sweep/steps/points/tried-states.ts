/** Decides which states of a point are still worth a crash, given those tried anywhere. */
import { crashKindAt, crashPointName, type CrashPoint } from '../../../core/faults/crash-point.ts';
import { allKept, posixStates } from '../../../core/faults/crash-state.ts';
import type { PointStates, SeenState, StateChoice } from '../../../core/faults/point-states.ts';
import type { SweepDepth } from '../../../core/model/sweep.ts';
import { isBesideImages } from './beside-images.ts';
import type { PointFault } from './point-fault.ts';
import { pointNameOf } from './point-names.ts';

export interface StateOptions {
  /** In the order in which to try them. */
  readonly due: readonly StateChoice[];
  /** The names of states that another step has tried. */
  readonly equal: readonly string[];
  /** The names of states that the point offers too seldom to wait for. */
  readonly rare: readonly string[];
}

/**
 * Shares of a point's samples. A state is tried again in each `situation` that is this common, as
 * before the first and the second sync of a commit.
 */
const shareMin = { state: 0.03, situation: 0.2 };

/** Any other state comes after these. A user who asks for POSIX is looking for its states. */
const harshestFirst = ['data-lost', ...posixStates, 'names-lost', 'zeros', 'torn', 'reordered'];

export class TriedStates {
  readonly #depth: SweepDepth;
  /** By phase and point, what each node's disk has seen. */
  #seen = new Map<string, PointStates[]>();
  /** By the scope of a step, the keys of states, each with the point at which it was tried. */
  readonly #tried = new Map<string, Map<string, string>>();
  /** The samples of earlier clusters. A fresh one may not have passed a point yet. */
  #seenEarlier: PointStates[] = [];
  /** The states that have broken a cluster, each with the files of its point. */
  readonly #fatal = new Set<string>();

  constructor(depth: SweepDepth) {
    this.#depth = depth;
  }

  /** Takes the latest samples of all disks. */
  update(seen: readonly PointStates[]): void {
    this.#seen = Map.groupBy(
      [...this.#seenEarlier, ...seen],
      ({ phase, point }) => `${phase} ${point}`,
    );
  }

  /** The next samples come from a fresh cluster. */
  keepSamples(): void {
    this.#seenEarlier = [...this.#seen.values()].flat();
  }

  /** The state comes last from now on, since it would end a step before the others are tried. */
  noteFatal({ point }: PointFault, name: string): void {
    this.#fatal.add(`${name} ${point.files}`);
  }

  noteTried(step: PointFault, keys: readonly string[]): void {
    const tried = this.#triedIn(step);
    for (const key of keys) if (!tried.has(key)) tried.set(key, crashPointName(step.point));
  }

  /**
   * Undefined if no disk has sampled the point. `attempted` has a name for each crash that the step
   * has made, or has timed out waiting for.
   */
  optionsAt(step: PointFault, attempted: readonly string[] = []): StateOptions | undefined {
    const point = crashPointName(step.point);
    const inStart = step.occasion === 'start' ? this.#seen.get(`start ${point}`) : undefined;
    const seen = inStart ?? this.#seen.get(`running ${point}`);
    if (seen === undefined) return undefined;
    const samples = sum(seen.map((each) => each.samples));
    const tried = this.#triedIn(step);
    const due: (StateChoice & { readonly round: number })[] = [];
    const equal: string[] = [];
    const rare: string[] = [];
    for (const [name, states] of Map.groupBy(merged(seen), (state) => state.name)) {
      if (isBesideImages(step) && name !== step.state) continue;
      const situations = states.filter(
        ({ count }, i) => i === 0 || count >= shareMin.situation * samples,
      );
      const own = situations.filter(({ key }) => (tried.get(key) ?? point) === point);
      equal.push(...situations.slice(own.length).map(() => name));
      const attempts = attempted.filter((each) => each === name).length;
      const untried = own.filter(({ key }) => !tried.has(key)).length;
      const isRare = sum(states.map(({ count }) => count)) < shareMin.state * samples;
      const except = states.map(({ key }) => key).filter((key) => tried.has(key));
      for (let round = attempts; round < Math.min(own.length, attempts + untried); round++)
        if (isRare && !this.#takesAll(step)) rare.push(name);
        else due.push({ name, except, round });
    }
    const fatality = (name: string) => Number(this.#fatal.has(`${name} ${step.point.files}`));
    due.sort(
      (a, b) =>
        fatality(a.name) - fatality(b.name) ||
        a.round - b.round ||
        harshnessRank(a.name, step.point) - harshnessRank(b.name, step.point),
    );
    return { due: due.map(({ name, except }) => ({ name, except })), equal, rare };
  }

  /** A step that the user has named must repeat whatever a sweep has found there. */
  #takesAll(step: PointFault): boolean {
    return this.#depth === 'all' || step.statesMax === undefined;
  }

  /** States are equal only on the same occasion. At the depth `all`, only at the same point. */
  #triedIn(step: PointFault): Map<string, string> {
    const { id, group } = pointNameOf(step);
    const scope = this.#takesAll(step) ? id : group!;
    if (!this.#tried.has(scope)) this.#tried.set(scope, new Map());
    return this.#tried.get(scope)!;
  }
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The states of all nodes together, the most common first. */
function merged(seen: readonly PointStates[]): SeenState[] {
  const byKey = Map.groupBy(
    seen.flatMap(({ states }) => states),
    ({ key }) => key,
  );
  return Array.from(byKey.values(), (same) => ({
    ...same[0]!,
    count: sum(same.map(({ count }) => count)),
  })).toSorted((a, b) => b.count - a.count);
}

export function harshnessRank(name: string, point: CrashPoint): number {
  // Between two changes that belong together, keeping the first is as harsh as any loss.
  if (name === allKept) return crashKindAt(point) === 'kill' ? 0.5 : harshestFirst.length;
  return harshestFirst.includes(name) ? harshestFirst.indexOf(name) : harshestFirst.length + 1;
}
