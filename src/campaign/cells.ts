/**
 * Builds the cells of a matrix: each system with each of its workloads and each nemesis. All of
 * them are checked before anything starts.
 */
import type { Settings } from '../config/settings.ts';
import { usageError } from '../core/errors.ts';
import type { Definitions } from '../run/definitions.ts';
import { familiesOf } from '../run/families.ts';
import { makePlan, nemesisOf, withUsualOptions } from '../run/plan.ts';
import type { Plan } from '../core/plan.ts';
import { runName } from '../gate/judged-run.ts';
import { kindOf } from '../runtimes/capabilities.ts';
import type { Cell } from './campaign.ts';
import { pairsOf, variationOf, type IsFree } from './variation.ts';

export interface MatrixEntries {
  /** Each system with its workloads. */
  readonly systems: ReadonlyMap<string, readonly string[]>;
  /**
   * Each entry is a list of families that act at the same time. `all` means each family alone, and
   * the mix of them all.
   */
  readonly nemeses: readonly (readonly string[])[];
  /** Default options, for the runs that read them. */
  readonly usualOptions?: Plan['options'];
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
  const plans = [...entries.systems].flatMap(([system, workloads]) => {
    // For an unknown system, `makePlan` throws the error.
    const known = definitions.systems[system];
    const kind = known ? kindOf(known) : 'server';
    return workloads.flatMap((workload) => {
      const families = familiesOf(settings.runtime, kind, known, definitions.workloads[workload]);
      return entries.nemeses
        .flatMap((mix) => mixesOf(mix, families))
        .map((mix) => {
          const own = { ...settings, system, workload, nemeses: mix };
          const options = withUsualOptions(own, entries.usualOptions ?? {}, definitions);
          return makePlan({ ...own, options }, definitions);
        });
    });
  });
  const given = new Set(entries.nemeses.map((mix) => mix.join()));
  const cells = plans.map((plan): Cell => {
    const name = runName(plan);
    if (isFree === undefined) return { name, plan };
    const variation = variationOf(plan, isFree, definitions);
    // The mix of all faults is so severe that pairs of them expose other bugs.
    const isMixOfAll = plan.nemeses.length > 2 && !given.has(plan.nemeses.join());
    return isMixOfAll
      ? { name, plan, variation: { nemeses: pairsOf(plan.nemeses), ...variation } }
      : { name, plan, variation };
  });
  return [...new Map(cells.map((cell) => [cell.name, cell])).values()];
}

function mixesOf(
  mix: readonly string[],
  possible: readonly string[],
): readonly (readonly string[])[] {
  if (!mix.includes(allNemeses)) {
    const families = mix.filter((family) => family !== 'none');
    for (const family of families) nemesisOf(family, ['none', allNemeses]);
    return [families];
  }
  if (mix.length > 1)
    throw usageError(
      `--nemesis: ${allNemeses} cannot be combined with other families`,
      `--nemesis ${allNemeses}`,
    );
  return [...possible.map((family) => [family]), ...(possible.length > 1 ? [possible] : [])];
}
