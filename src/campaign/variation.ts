/**
 * Settings that vary with the seed, because fixed ones hide bugs: the number of nodes, the duration
 * of faults, combinations of nemeses, and options that the system lists as worth varying.
 *
 * The campaign stores which settings may vary. The values drawn from a seed are part of its run's
 * plan, so a replay command includes them.
 */
import type { Settings } from '../config/settings.ts';
import { followsNodes } from '../core/cluster-size.ts';
import { DspError } from '../core/errors.ts';
import type { Plan } from '../core/plan.ts';
import { seededRandom } from '../core/random.ts';
import type { Stability } from '../core/seams/nemesis.ts';
import { settingsThatShow } from '../run/bug-settings.ts';
import type { Definitions } from '../run/definitions.ts';
import { makePlan } from '../run/plan.ts';

/** The settings that a seed may draw; a setting that is absent does not vary. */
export interface Variation {
  readonly nodes?: readonly number[];
  readonly clientsPerNode?: number;
  readonly stability?: readonly Stability[];
  /** Combinations of families that act at the same time. */
  readonly nemeses?: readonly (readonly string[])[];
  readonly options?: Readonly<Record<string, readonly string[]>>;
}

/**
 * The plan with the settings drawn from its seed. Half of all seeds leave a given setting
 * unchanged.
 */
export function variedPlan(plan: Plan, variation: Variation = {}): Plan {
  const random = seededRandom(plan.seed).fork('settings');
  const draw = <T>(setting: string, usual: T, others: readonly T[] = []): T => {
    const own = random.fork(setting);
    return others.length === 0 || own.chance(0.5) ? usual : own.pick(others);
  };
  const nodes = draw('nodes', plan.nodes, variation.nodes);
  const options = Object.entries(variation.options ?? {}).flatMap(([name, values]) => {
    const value = draw<string | undefined>(`option/${name}`, undefined, values);
    return value === undefined ? [] : [[name, value] as const];
  });
  return {
    ...plan,
    nodes,
    concurrency:
      variation.clientsPerNode === undefined ? plan.concurrency : nodes * variation.clientsPerNode,
    stability: draw('stability', plan.stability, variation.stability),
    nemeses: draw('nemeses', plan.nemeses, variation.nemeses),
    options: { ...plan.options, ...Object.fromEntries(options) },
  };
}

const nodeCounts = [3, 4, 5, 6, 7];

/** Some bugs appear at the moment of a change, others only after seconds without one. */
const stabilities: readonly Stability[] = [
  { faultSeconds: [0.1, 2], calmSeconds: [0.05, 1] },
  { faultSeconds: [10, 20], calmSeconds: [1, 3] },
];

/**
 * Whether a setting may vary, by its configuration key: true if no flag, variable or file sets it.
 */
export type IsFree = (setting: string) => boolean;

/**
 * The settings of a plan that may vary: those that were not given, that its planted bugs do not
 * need, and that are compatible with the rest of the plan.
 */
export function variationOf(plan: Plan, isFree: IsFree, definitions: Definitions): Variation {
  const options = Object.entries(definitions.systems[plan.system]?.varied ?? {});
  const free = options.filter(([name]) => !Object.hasOwn(plan.options, name));
  const isTimed = settingsThatShow(plan.bugs, plan.runtime)?.faultSeconds !== undefined;
  const variesNodes = isFree('nodes') && followsNodes(plan);
  return {
    ...(variesNodes && {
      nodes: nodeCounts.filter((nodes) => isPossible(plan, nodes, definitions)),
    }),
    ...(variesNodes &&
      isFree('concurrency') &&
      clientsFollowNodes(plan) && { clientsPerNode: plan.concurrency / plan.nodes }),
    ...(!isTimed && isFree('faultSeconds') && isFree('calmSeconds') && { stability: stabilities }),
    ...(free.length > 0 && { options: Object.fromEntries(free) }),
  };
}

/** More workers or replicas need no more clients. */
const clientsFollowNodes = (plan: Plan): boolean =>
  plan.roles?.every(({ servesClients, count }) => !servesClients || count === 'nodes') ?? true;

/** Options such as named groups of nodes may require a certain number of nodes. */
function isPossible(plan: Plan, nodes: number, definitions: Definitions): boolean {
  const { format: _, version: __, ...settings } = plan;
  try {
    makePlan({ ...(settings satisfies Settings), nodes }, definitions);
    return true;
  } catch (thrown) {
    if (thrown instanceof DspError) return false;
    throw thrown;
  }
}

export const pairsOf = (families: readonly string[]): readonly (readonly string[])[] =>
  families.flatMap((one, at) => families.slice(at + 1).map((other) => [one, other]));
