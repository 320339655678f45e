/**
 * Builds the cells of a matrix: each system with each of its workloads and each nemesis. All of
 * them are checked before anything starts.
 */
import type { Settings } from '../config/settings.ts';
import { usageError } from '../core/errors.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { System } from '../core/seams/system.ts';
import { calmBoundsOf } from '../run/phases/calm-cluster.ts';
import { builtIn, type Definitions } from '../run/plan/definitions.ts';
import { familiesOf } from '../run/plan/families.ts';
import { sweepName } from '../core/model/sweep.ts';
import { makePlan, nemesisOf, withDefaultOptions } from '../run/plan/plan.ts';
import type { Plan } from '../core/model/plan.ts';
import { modeTraitsOf } from '../core/model/mode-traits.ts';
import { runName } from '../report/text/judged-run.ts';
import { kindOf } from '../runtimes/capabilities.ts';
import type { Cell } from './campaign.ts';
import { pairsOf, variationOf, type IsFree } from './variation.ts';
import { type Widening, wideVariation } from './wide-variation.ts';

export interface MatrixEntries {
  /** Each system with its workloads. */
  readonly systems: ReadonlyMap<string, readonly string[]>;
  /**
   * Each entry is a list of nemesis families that are active together. `all` expands to each family
   * alone, plus the mix of all of them.
   */
  readonly nemeses: readonly (readonly string[])[];
  /** Families that `all` and the variations leave out, because this host cannot inject them. */
  readonly without?: readonly string[];
  /** Default options, for the runs that read them. */
  readonly usualOptions?: Plan['options'];
  /**
   * How the workload was selected. Absent in the selftest, which has fewer cells and varies less.
   */
  readonly workloadIs?: Widening['workloadIs'];
}

/**
 * The value of `--nemesis` for every family that the runtime supports, each alone, and all of them
 * together.
 */
export const allNemeses = 'all';

/**
 * Throws a usage error for the first invalid cell. Duplicate entries count once. Without `isFree`,
 * no setting varies with the seed.
 */
export function cellsOf(
  settings: Settings,
  entries: MatrixEntries,
  definitions: Definitions,
  isFree?: IsFree,
): Cell[] {
  const { workloadIs, usualOptions = {}, without = [] } = entries;
  const entryPlans = [...entries.systems].flatMap(([system, workloads]) => {
    // For an unknown system, `makePlan` throws the error.
    const known = definitions.systems[system];
    const kind = known ? kindOf(known) : 'server';
    // Custom nemeses run the user's commands, which are not written for the built-in systems.
    const isBuiltIn = Object.hasOwn(builtIn.systems, system);
    const custom = isBuiltIn ? [] : Object.values(definitions.nemeses ?? {});
    return workloads.flatMap((workload) => {
      const workloadDefinition = definitions.workloads[workload];
      const families = familiesOf(settings.runtime, kind, known, workloadDefinition, custom).filter(
        (family) => !without.includes(family),
      );
      const planOf = (nemeses: readonly string[], defaults = usualOptions): Plan => {
        const cellSettings = { ...settings, system, workload, nemeses };
        return makePlan(
          { ...cellSettings, options: withDefaultOptions(cellSettings, defaults, definitions) },
          definitions,
        );
      };
      const plans = entries.nemeses
        .flatMap((mix) => mixesOf(mix, families, workloadIs !== undefined, definitions))
        .map((mix) => planOf(mix));
      const isAll = entries.nemeses.some((mix) => mix.includes(allNemeses));
      const lacksCalm = plans.every(({ nemeses }) => nemeses.length > 0);
      if (isAll && lacksCalm && workloadIs !== undefined && hasCalmBounds(plans[0], known))
        plans.push(planOf([], { ...usualOptions, 'sim.conditions': 'calm' }));
      return plans.map((plan) => ({ plan, families }));
    });
  });
  const explicitMixes = new Set(entries.nemeses.map((mix) => mix.join()));
  const cells = entryPlans.map(({ plan, families }, place): Cell => {
    const name = runName(plan);
    if (isFree === undefined || !modeTraitsOf(plan).hasPlannedLoad) return { name, plan };
    const base = variationOf(plan, isFree, definitions);
    const pairs = explicitMixes.has(plan.nemeses.join()) ? [] : pairsFor(plan.nemeses, families);
    const mayBeBrief = isFree('timeLimit') && base.stability !== undefined;
    if (workloadIs !== undefined)
      return {
        name,
        plan,
        variation: wideVariation(
          plan,
          base,
          { place, workloadIs, mayBeBrief, pairs, usualOptions },
          definitions,
        ),
      };
    const isMix = plan.nemeses.length > 2 && pairs.length > 0;
    return { name, plan, variation: isMix ? { nemeses: pairs, ...base } : base };
  });
  return [...new Map(cells.map((cell) => [cell.name, cell])).values()];
}

/**
 * The pairs of nemeses that a seed may draw instead of a cell's. A single family gains a second
 * one. A larger mix is split into pairs, because it is so severe that pairs expose other bugs.
 */
function pairsFor(
  cellNemeses: readonly string[],
  all: readonly string[],
): readonly (readonly string[])[] {
  if (cellNemeses.length === 1)
    return pairsOf(all).filter((pair) => pair.includes(cellNemeses[0]!));
  return cellNemeses.length > 2 ? pairsOf(cellNemeses) : [];
}

/**
 * Whether the system has latency or failure bounds for calm periods. They need a cell without
 * faults, because the time before the first fault is too short to test them.
 */
function hasCalmBounds(plan: Plan | undefined, system: System | undefined): boolean {
  if (plan === undefined || system === undefined) return false;
  const { isVirtual } = traitsOf(plan.runtime);
  const { responseMsMax, failureShareMax } = calmBoundsOf(plan, system, isVirtual);
  return (responseMsMax ?? failureShareMax) !== undefined;
}

/** No planted bug needs these families, so the selftest runs them only in mixes. */
const onlyInMixes = new Set(['vanish', 'late-message', 'failpoint']);

function mixesOf(
  mix: readonly string[],
  possible: readonly string[],
  hasEveryFamily: boolean,
  definitions: Definitions,
): readonly (readonly string[])[] {
  if (!mix.includes(allNemeses)) {
    const families = mix.filter((family) => family !== 'none');
    for (const family of families)
      if (family !== sweepName) nemesisOf(family, ['none', allNemeses, sweepName], definitions);
    return [families];
  }
  if (mix.length > 1)
    throw usageError(
      `--nemesis: ${allNemeses} cannot be combined with other families`,
      `--nemesis ${allNemeses}`,
    );
  const alone = possible.filter((family) => hasEveryFamily || !onlyInMixes.has(family));
  return [...alone.map((family) => [family]), ...(possible.length > 1 ? [possible] : [])];
}
