/** Reads a system's declaration, its patterns, other settings and the defaults into one value. */
import { defaultLevel } from '../../../checkers/isolation/options.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { present } from '../../core/data/present.ts';
import type { Plan } from '../../core/model/plan.ts';
import {
  assumedClockSkewMs,
  isSurvivable,
  type Durability,
  type PromiseOrigin,
  type Promises,
  type RunPromises,
} from '../../core/model/promises.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { optionsOfPromises, promisesIn, promisesOfOptions } from '../../core/promises/registry.ts';
import type { OptionValues } from '../../core/seams/node.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { observedPatternsOf } from '../events/declarations.ts';
import { sweepSettingsOf } from '../plan/sweep-settings.ts';

type Settings = Partial<Pick<Plan, 'options' | 'given' | 'nodes' | 'roles'>>;

/** The pattern that implies each promise, for the roles that follow it. */
export const implyingPatterns = {
  failover: 'leader-and-followers',
  catchUp: 'high-water-mark',
} as const;

/** A later source overrides an earlier one, so an option can change a promise for one run. */
export function promisesOf(system: System, workload: Workload, plan: Settings): RunPromises {
  const { options = {} } = plan;
  const sources: [PromiseOrigin, Promises][] = [
    ['assumed', assumptionsOf(system, workload, options)],
    ['pattern', impliedBy(observedPatternsOf(system, plan))],
    ['setting', olderSettingsOf(system, options)],
    ['product', system.documented ?? {}],
    ['declared', system.declared ?? {}],
    ['setting', promisesInOptions(options, workload)],
  ];
  // A store that may lose writes in any failover may also lose them in a partition.
  const keepsWrites = sources.findLast(([, each]) => each.durability)![1].durability !== 'none';
  if (keepsWrites && hasReplicas(plan))
    sources.splice(1, 0, ['assumed', { partitions: 'keeps-writes' }]);
  const survives = [...new Set(sources.flatMap(([, promises]) => promises.survives ?? []))];
  return {
    values: Object.assign({}, ...sources.map(([, promises]) => present(promises)), { survives }),
    origins: Object.fromEntries(
      sources.flatMap(([origin, promises]) =>
        promisesIn(promises).map(({ name }) => [name, origin]),
      ),
    ),
  };
}

const hasReplicas = ({ nodes = 1, roles }: Settings): boolean =>
  topologyOf({ nodes, roles }).roles.some((role) => isReplicated(role) && role.nodes.length > 1);

/** The options from which a workload builds its load and its checks. */
export const workloadOptionsOf = (system: System, options: OptionValues): OptionValues => ({
  ...system.promises?.(options),
  ...optionsOfPromises(system.declared ?? {}),
  ...options,
});

function assumptionsOf(system: System, workload: Workload, options: OptionValues): Promises {
  const defaults = {
    'stale-ms-max': '0',
    consistency: defaultLevel,
    ...optionsOfPromises(workload.assumes ?? {}),
    ...system.promises?.(options),
  };
  return {
    durability: 'power-loss',
    ...promisesInOptions(defaults, workload),
    clockSkewMsMax: assumedClockSkewMs,
  };
}

const impliedBy = (patterns: readonly string[]): Promises => ({
  ...(patterns.includes(implyingPatterns.failover) && { failover: true }),
  ...(patterns.includes(implyingPatterns.catchUp) && { catchUp: true }),
});

function olderSettingsOf(system: System, options: OptionValues): Promises {
  const { skip = [], survives = [] } = sweepSettingsOf({ options });
  const ofRoles = Object.values(system.roles).flatMap((role) => role.survives ?? []);
  return present({
    durability: durabilityLeftBy(skip),
    clockSkewMsMax: skip.includes('clock') ? 0 : undefined,
    stallSecondsMax: system.stallSecondsMax?.(options),
    calm: system.calmBounds,
    survives: [...ofRoles, ...survives.filter(isSurvivable)],
  });
}

/** Never `none`, because to skip crashes is not to accept a loss in a partition. */
function durabilityLeftBy(skip: readonly string[]): Durability | undefined {
  if (skip.includes('power-loss')) return skip.includes('kill:all') ? 'minority-kill' : 'kill';
  return skip.includes('power-loss:all') ? 'minority-power-loss' : undefined;
}

/** A system may have an option of the same name, so only those of the workload count. */
const promisesInOptions = (options: OptionValues, workload: Workload): Promises =>
  promisesOfOptions(
    Object.fromEntries(Object.entries(options).filter(([name]) => name in workload.options)),
  );
