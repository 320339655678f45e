/**
 * A campaign: many runs, one for each combination of a cell of a matrix and a seed. It is plain
 * data, written to its folder before the first run, and determines all runs: so it can be split
 * between machines, and resumed after any interruption.
 */
import type { Assertion } from '../core/model/assertions.ts';
import type { Plan } from '../core/model/plan.ts';
import { seededRandom } from '../core/random.ts';
import { seedOfRun } from '../config/settings.ts';
import { variedPlan, type Variation, withNemeses } from './variation.ts';

export interface Campaign {
  readonly format: 'dsp-campaign';
  readonly version: 1;
  /** The version of dsp that started the campaign. */
  readonly dsp: string;
  readonly cells: readonly Cell[];
  readonly seeds: Seeds;
  /** Absent if one machine makes all runs. */
  readonly shard?: Shard;
  readonly keep: Keep;
  /** Measured in the host's time. A run that takes longer is ended, and counts as an error. */
  readonly runSecondsMax: number;
  readonly coverage?: boolean;
  /** The calls of `sometimes` and `reachable` in the project's sources; absent for none. */
  readonly goals?: readonly Assertion[];
}

/** One entry of the matrix: a system with a workload and a nemesis, or a mix of nemeses. */
export interface Cell {
  /** Unique in its campaign. */
  readonly name: string;
  /** The plan for the first seed. */
  readonly plan: Plan;
  /** The settings that each seed draws; absent if nothing varies. */
  readonly variation?: Variation;
}

export interface Seeds {
  readonly first: string;
  readonly count: number;
}

export const seedsMax = 1_000_000;

export interface Shard {
  /** Counted from 1. */
  readonly index: number;
  readonly of: number;
}

/** Which runs' folders are kept: those of runs that are not valid, all, or none. */
export const keeps = ['failed', 'all', 'none'] as const;
export type Keep = (typeof keeps)[number];

export interface PlannedRun {
  readonly cell: Cell;
  /** The cell's plan with the run's own seed and the settings drawn from it. */
  readonly plan: Plan;
}

type Matrix = Pick<Campaign, 'cells' | 'seeds' | 'shard'>;

/** The runs of all shards together. Their numbers count from 0. */
export const runsInMatrix = ({ cells, seeds }: Matrix): number => cells.length * seeds.count;

/**
 * The runs of this shard: every cell with the first seed, then with the second, so that an
 * interrupted campaign has results for every cell. They are dealt out to the shards cell by cell,
 * so that each shard gets its part of the slow cells.
 */
export function* runNumbers({ cells, seeds, shard }: Matrix): Generator<number, void> {
  for (let seed = 0; seed < seeds.count; seed++)
    for (let place = 0; place < cells.length; place++)
      if (isOurs(place * seeds.count + seed, shard)) yield seed * cells.length + place;
}

export function plannedRun({ cells, seeds }: Matrix, run: number): PlannedRun {
  const cell = cells[run % cells.length]!;
  const seed = seedOfRun(seeds.first, Math.floor(run / cells.length) + 1);
  return { cell, plan: variedPlan({ ...cell.plan, seed }, cell.variation) };
}

/**
 * The run with the cell's time limit and length of faults, without an added family, and with a pair
 * in place of the mix of all. Undefined if that changes nothing.
 */
export function easedRun({ cell, plan }: PlannedRun): PlannedRun | undefined {
  const { timeLimitSeconds, stability, nemeses: own } = cell.plan;
  const { place, nemeses: pairs } = cell.variation ?? {};
  const isMix = plan.nemeses.length > 2 && pairs !== undefined;
  const fewest = plan.nemeses.length > own.length ? own : plan.nemeses;
  const nemeses = isMix ? seededRandom(plan.seed).fork('eased').pick(pairs) : fewest;
  const isSame = plan.timeLimitSeconds === timeLimitSeconds && plan.stability === stability;
  if (place === undefined || (isSame && nemeses === plan.nemeses)) return undefined;
  return { cell, plan: withNemeses({ ...plan, timeLimitSeconds, stability }, nemeses) };
}

export function* plannedRuns(matrix: Matrix): Generator<PlannedRun> {
  for (const run of runNumbers(matrix)) yield plannedRun(matrix, run);
}

/** The inverse of `plannedRun`; undefined for a run that this shard does not have. */
export function runNumberOf(
  { cells, seeds, shard }: Matrix,
  { cell, seed }: { readonly cell: string; readonly seed: string },
): number | undefined {
  const { first, count } = seeds;
  const place = cells.findIndex(({ name }) => name === cell);
  const ordinal = [1, Number(seed) - Number(first) + 1, Number(seed.slice(first.length + 1))].find(
    (each) => Number.isInteger(each) && each >= 1 && seedOfRun(first, each) === seed,
  );
  if (place < 0 || ordinal === undefined || ordinal > count) return undefined;
  if (!isOurs(place * count + ordinal - 1, shard)) return undefined;
  return (ordinal - 1) * cells.length + place;
}

/** Run k belongs to shard k mod n, both counted from 0. */
const isOurs = (row: number, shard: Shard | undefined): boolean =>
  shard === undefined || row % shard.of === shard.index - 1;

export function runsPlanned({ cells, seeds, shard }: Matrix): ReadonlyMap<string, number> {
  return new Map(
    cells.map(({ name }, place) => {
      let runs = 0;
      for (let seed = 0; seed < seeds.count; seed++)
        if (isOurs(place * seeds.count + seed, shard)) runs += 1;
      return [name, runs];
    }),
  );
}
