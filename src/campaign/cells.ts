/**
 * Builds the cells of a campaign's matrix: each system with each of its workloads and each nemesis.
 * All of them are checked before anything starts.
 *
 * A family is one kind of fault, such as `partition`, and a mix is a list of families that are
 * active together. A cell has a plan, and a variation: the settings that each seed may draw anew.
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
import { nodeKindOf } from '../runtimes/capabilities.ts';
import type { CampaignCell } from './campaign.ts';
import { familyPairs, variationOf, type IsFree } from './variation.ts';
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
  readonly defaultOptions?: Plan['options'];
  /**
   * How the workload was selected. Absent in the selftest, which has fewer cells and varies less.
   */
  readonly workloadSource?: Widening['workloadSource'];
}

/**
 * The value of `--nemesis` for every family that the runtime supports, each alone, and all of them
 * together.
 */
export const allNemeses = 'all';

/**
 * Returns the cells, and throws a usage error for the first invalid one. Duplicate entries count
 * once. `isFree` says whether the user has left a setting open. Without it, no setting varies with
 * the seed.
 */
export function cellsOf(
  settings: Settings,
  entries: MatrixEntries,
  definitions: Definitions,
  isFree?: IsFree,
): CampaignCell[] {
  const { workloadSource, defaultOptions = {}, without = [] } = entries;
  // Step 1: make each cell's plan, and note the families that its system and workload support.
  const entryPlans = [...entries.systems].flatMap(([system, workloads]) => {
    // For an unknown system, `makePlan` throws the error.
    const systemDefinition = definitions.systems[system];
    const kind = systemDefinition ? nodeKindOf(systemDefinition) : 'server';
    // Custom nemeses run the user's commands, which are not written for the built-in systems.
    const isBuiltIn = Object.hasOwn(builtIn.systems, system);
    const custom = isBuiltIn ? [] : Object.values(definitions.nemeses ?? {});
    return workloads.flatMap((workload) => {
      const workloadDefinition = definitions.workloads[workload];
      const families = familiesOf(
        settings.runtime,
        kind,
        systemDefinition,
        workloadDefinition,
        custom,
      ).filter((family) => !without.includes(family));
      const planOf = (nemeses: readonly string[], defaults = defaultOptions): Plan => {
        const cellSettings = { ...settings, system, workload, nemeses };
        return makePlan(
          { ...cellSettings, options: withDefaultOptions(cellSettings, defaults, definitions) },
          definitions,
        );
      };
      const plans = entries.nemeses
        .flatMap((mix) => mixesOf(mix, families, workloadSource !== undefined, definitions))
        .map((mix) => planOf(mix));
      // A system with bounds for calm periods gets one more cell, without faults, to test them.
      const isAll = entries.nemeses.some((mix) => mix.includes(allNemeses));
      const lacksCalm = plans.every(({ nemeses }) => nemeses.length > 0);
      if (
        isAll &&
        lacksCalm &&
        workloadSource !== undefined &&
        hasCalmBounds(plans[0], systemDefinition)
      )
        plans.push(planOf([], { ...defaultOptions, 'sim.conditions': 'calm' }));
      return plans.map((plan) => ({ plan, families }));
    });
  });
  // Step 2: add the variations. A mix that the user spelled out is never replaced by a pair.
  const explicitMixes = new Set(entries.nemeses.map((mix) => mix.join()));
  const cells = entryPlans.map(({ plan, families }, place): CampaignCell => {
    const name = runName(plan);
    // A sweep or an exploration chooses its own load as it goes, so it has nothing to vary.
    if (isFree === undefined || !modeTraitsOf(plan).hasPlannedLoad) return { name, plan };
    const base = variationOf(plan, isFree, definitions);
    const pairs = explicitMixes.has(plan.nemeses.join()) ? [] : pairsFor(plan.nemeses, families);
    const mayBeBrief = isFree('timeLimit') && base.stability !== undefined;
    if (workloadSource !== undefined)
      return {
        name,
        plan,
        variation: wideVariation(
          plan,
          base,
          { place, workloadSource, mayBeBrief, pairs, defaultOptions },
          definitions,
        ),
      };
    // The selftest varies less: only a large mix may be replaced by a pair.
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
    return familyPairs(all).filter((pair) => pair.includes(cellNemeses[0]!));
  return cellNemeses.length > 2 ? familyPairs(cellNemeses) : [];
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

/**
 * Expands one entry of `--nemesis` into mixes. `all` becomes each of the `possible` families alone,
 * and then all together. Any other entry is one mix.
 */
function mixesOf(
  mix: readonly string[],
  possible: readonly string[],
  hasEveryFamily: boolean,
  definitions: Definitions,
): readonly (readonly string[])[] {
  if (!mix.includes(allNemeses)) {
    const families = mix.filter((family) => family !== 'none');
    // `nemesisOf` is called only because it throws for an unknown name.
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
