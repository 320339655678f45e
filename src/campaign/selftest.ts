/**
 * Plans `dsp selftest`, which tests the harness itself. It searches for every planted bug (a
 * deliberate defect in a built-in system) under each nemesis that should expose it, and runs every
 * correct system under each nemesis and the mix of all. This module selects the runs;
 * `run-selftest.ts` executes them.
 */
import { seedOfRun, type Settings } from '../config/settings.ts';
import { patternNamed, patternNames } from '../../nodes/patterns/registry.ts';
import { usageError } from '../core/errors.ts';
import { nearestHint } from '../core/text/nearest.ts';
import type { Plan } from '../core/model/plan.ts';
import type { BugInfo, System } from '../core/seams/system.ts';
import type { Definitions } from '../run/plan/definitions.ts';
import { triggerNemeses, triggerSettings } from '../run/plan/bug-settings.ts';
import { resolvePlan, makePlan, withDefaultOptions } from '../run/plan/plan.ts';
import type { CampaignSpec, CampaignCell } from './campaign.ts';
import { allNemeses, cellsOf } from './cells.ts';
import { runSecondsMaxOf } from './runtime.ts';
import { variationOf, variedPlan, type IsFree, type Variation } from './variation.ts';

export interface SelftestPlan {
  readonly hunts: readonly Hunt[];
  /** Bugs that cannot be exposed with these settings, with the reasons. */
  readonly leftOut: readonly LeftOut[];
  /** The runs of correct systems; absent if none is requested. */
  readonly right: CampaignSpec | undefined;
}

/** The search for one bug under one nemesis, one seed after the other. */
export interface Hunt {
  readonly system: string;
  readonly bug: BugInfo;
  readonly nemesis: string;
  /** The plan for the first seed. */
  readonly plan: Plan;
  /** The settings that each seed draws. */
  readonly variation: Variation;
  /** A seed that exposed the bug earlier. It is tried first. */
  readonly recordedSeed?: string | undefined;
  readonly seedsMax: number;
  readonly runSecondsMax: number;
}

export interface LeftOut {
  readonly system: string;
  readonly bug: string;
  readonly why: string;
}

export interface SelftestSize {
  /** The maximum number of seeds for each bug and nemesis. */
  readonly seeds: number;
  /** The number of seeds for each correct system and nemesis; 0 for none. */
  readonly rightSeeds: number;
  /**
   * The workload of every run; by default that of the bug's pattern (the design, such as a lock,
   * that the system implements).
   */
  readonly workload?: string;
  /** Which settings may vary with the seed; by default none. */
  readonly isFree?: IsFree;
}

/**
 * Selects every system with planted bugs that the settings' runtime can run, and the bugs that the
 * settings name, or all. Throws a usage error for an unknown bug, and if there is nothing to test.
 */
export function selftestOf(
  settings: Settings,
  size: SelftestSize,
  definitions: Definitions,
): SelftestPlan {
  refuseUnknownBugs(settings, definitions);
  const baseSettings = { ...settings, nemeses: [], bugs: [] };
  const tested = Object.values(definitions.systems).filter((system) =>
    canRun(system, baseSettings, definitions),
  );
  const hunts = tested.flatMap((system) => huntsIn(system, settings, size, definitions));
  const leftOut = tested.flatMap((system) => leftOutOf(system, settings));
  if (hunts.length === 0)
    throw usageError(
      `--runtime ${settings.runtime}: it can show none of the planted bugs`,
      'dsp list bugs says what each needs',
    );
  return {
    hunts,
    leftOut,
    right:
      size.rightSeeds === 0
        ? undefined
        : correctSystemsCampaign(settings, tested, size, definitions),
  };
}

function refuseUnknownBugs({ bugs }: Settings, definitions: Definitions): void {
  const known = Object.values(definitions.systems).flatMap((system) =>
    system.bugs.map(({ id }) => id),
  );
  const unknown = bugs.find((bug) => !known.includes(bug));
  if (unknown !== undefined)
    throw usageError(`--bug: ${unknown} is not known`, nearestHint(unknown, known));
}

function canRun(system: System, settings: Settings, definitions: Definitions): boolean {
  const plan: Plan = { format: 'dsp-plan', version: 1, ...settings, system: system.name };
  const { runtime } = resolvePlan(plan, definitions);
  return system.bugs.length > 0 && runtime.refuses(system, plan) === undefined;
}

const selectedBugs = ({ bugs }: System, settings: Settings): readonly BugInfo[] =>
  settings.bugs.length === 0 ? bugs : bugs.filter(({ id }) => settings.bugs.includes(id));

/** One hunt for each selected bug and each combination of fault families that should expose it. */
function huntsIn(
  system: System,
  settings: Settings,
  { seeds, workload, isFree }: SelftestSize,
  definitions: Definitions,
): Hunt[] {
  return selectedBugs(system, settings).flatMap((bug) =>
    triggerNemeses(bug.shows, settings.runtime).map((families, _, combinations) => {
      // The workload, options and fault duration that the bug needs in order to show.
      const trigger = triggerSettings([bug.id], settings.runtime)!;
      const huntSettings = {
        ...settings,
        system: system.name,
        workload: workload ?? trigger.workload,
        nemeses: families,
        bugs: [bug.id],
        stability: {
          ...settings.stability,
          ...(trigger.faultSeconds === undefined ? {} : { faultSeconds: trigger.faultSeconds }),
        },
      };
      const options = withDefaultOptions(huntSettings, trigger.option, definitions);
      const plan = makePlan({ ...huntSettings, options }, definitions);
      // A seed may add one family from the bug's other combinations.
      const others = combinations.flat().filter((family) => !families.includes(family));
      const variation =
        isFree === undefined
          ? {}
          : {
              ...variationOf(plan, isFree, definitions),
              nemeses: others.map((other) => families.concat(other)),
            };
      return {
        system: system.name,
        bug,
        nemesis: families.join('+'),
        plan,
        variation,
        seedsMax: seeds,
        runSecondsMax: runSecondsMaxOf(plan),
      };
    }),
  );
}

const leftOutOf = (system: System, settings: Settings): LeftOut[] =>
  selectedBugs(system, settings)
    .filter((bug) => triggerNemeses(bug.shows, settings.runtime).length === 0)
    .map(({ id, shows }) => ({
      system: system.name,
      bug: id,
      why: `${settings.runtime} cannot do ${shows.under.join(', ')}`,
    }));

/** The plans that a hunt tries, in order: the recorded seed, and then the numbered ones. */
export function* plansOfHunt({ plan, seedsMax, variation, recordedSeed }: Hunt): Generator<Plan> {
  if (recordedSeed !== undefined) yield variedPlan({ ...plan, seed: recordedSeed }, variation);
  for (let ordinal = 1; ordinal <= seedsMax; ordinal++) {
    const seed = seedOfRun(plan.seed, ordinal);
    if (seed !== recordedSeed) yield variedPlan({ ...plan, seed }, variation);
  }
}

/**
 * The system of each pattern whose bugs are searched for, with the pattern's workload and options.
 * Combinations that several patterns share are run once.
 */
function correctSystemsCampaign(
  settings: Settings,
  tested: readonly System[],
  { rightSeeds, workload, isFree }: SelftestSize,
  definitions: Definitions,
): CampaignSpec {
  const systems = new Set(tested.map(({ name }) => name));
  const isHunted = (pattern: string): boolean =>
    settings.bugs.length === 0 || settings.bugs.some((bug) => bug.startsWith(`${pattern}/`));
  const cellsOfPattern = (name: string): readonly CampaignCell[] => {
    const pattern = patternNamed(name)!;
    const { system, options: defaultOptions = {} } = pattern;
    if (!systems.has(system) || !isHunted(name)) return [];
    const cells = cellsOf(
      { ...settings, bugs: [] },
      {
        systems: new Map([[system, [workload ?? pattern.workload]]]),
        nemeses: [[allNemeses]],
        defaultOptions,
      },
      definitions,
      isFree,
    );
    // A pattern with its own options needs its own cells, so their names get a suffix.
    return pattern.options === undefined
      ? cells
      : Array.from(cells, (cell) => ({ ...cell, name: `${cell.name}-${name}` }));
  };
  const all = patternNames.flatMap(cellsOfPattern);
  const cells = [...new Map(all.map((cell) => [cell.name, cell])).values()];
  return {
    format: 'dsp-campaign',
    version: 1,
    dsp: '',
    cells,
    seeds: { first: settings.seed, count: rightSeeds },
    keep: 'none',
    runSecondsMax: Math.max(...cells.map(({ plan }) => runSecondsMaxOf(plan))),
  };
}
