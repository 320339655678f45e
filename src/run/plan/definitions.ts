/** The systems, workloads and nemeses available to a plan: built in, or from the configuration. */
import { maintenanceNemesis } from '../../../nemeses/maintenance.ts';
import { nemeses } from '../../../nemeses/registry.ts';
import { systems } from '../../../nodes/systems.ts';
import { workloads } from '../../../workloads/registry.ts';
import { loadConfig, type LoadedConfig } from '../../config/load.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import type { Runtime } from '../../core/seams/runtime.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { nemesesIn, systemsIn, workloadsIn } from '../../config/definitions/definitions.ts';
import { type ConfiguredTraffic, configuredTrafficIn } from '../../config/definitions/traffic.ts';
import { maelstrom } from '../../config/maelstrom/system.ts';
import { maelstromWorkloads } from '../../../workloads/maelstrom/registry.ts';
import { customNemesis } from '../external/custom-nemesis.ts';
import { suggestProcesses } from '../simulated-start.ts';
import { loadScenario, scenariosIn } from '../../config/definitions/scenarios.ts';
import { stepPartsIn } from '../../config/definitions/step-parts.ts';
import { scenarioFileOf } from '../../core/model/scenarios.ts';
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';
import type { StepPart } from '../../core/seams/step-parts.ts';

export interface Definitions {
  readonly systems: Readonly<Record<string, System>>;
  readonly workloads: Readonly<Record<string, Workload>>;
  /** Only those of the configuration file; see `allNemesesOf`. */
  readonly nemeses?: Readonly<Record<string, Nemesis>>;
  /** Those of the configuration by their names, and that of `--scenario FILE` by its path. */
  readonly scenarios?: ReadonlyMap<string, ScenarioDefinition> | undefined;
  readonly stepParts?: readonly StepPart[] | undefined;
  /** Present if there is a configuration file. */
  readonly traffic?: ConfiguredTraffic;
  /** The path of the configuration file, if there is one. */
  readonly file?: string;
  /** Additional names whose values are redacted. */
  readonly redact?: readonly string[] | undefined;
}

/** The definitions without a configuration file. */
export const builtIn: Definitions = {
  systems: { ...systems, maelstrom },
  workloads: { ...workloads, ...maelstromWorkloads },
};

/** Names that `--image` accepts besides those of systems. */
export const helperImages = ['base', 'toxiproxy'];

/** Names that a user's system must not have. */
export const reservedSystemNames: readonly string[] = [...Object.keys(systems), ...helperImages];

/** Throws a usage error for a definition that is invalid or whose name is taken. */
export const definitionsWith = (
  file: LoadedConfig | undefined,
  surroundings?: Surroundings,
): Definitions =>
  file === undefined
    ? builtIn
    : {
        systems: { ...builtIn.systems, ...systemsIn(file, reservedSystemNames, surroundings) },
        workloads: {
          ...builtIn.workloads,
          ...workloadsIn(file, Object.keys(workloads), surroundings),
        },
        nemeses: customNemesesIn(file),
        scenarios: scenariosIn(file),
        stepParts: stepPartsIn(file),
        traffic: configuredTrafficIn(file),
        file: file.path,
        redact: file.redact,
      };

/**
 * The names of built-in nemeses that a user's nemesis must not have. Those that run only when named
 * may be redefined.
 */
const reservedFamilies = Object.values<Nemesis>(nemeses)
  .filter(({ isOnlyByName }) => !isOnlyByName)
  .map(({ family }) => family);

const customNemesesIn = (file: LoadedConfig): Readonly<Record<string, Nemesis>> =>
  Object.fromEntries(
    Object.values(nemesesIn(file, [...reservedFamilies, 'none', 'all'])).map((defined) => [
      defined.name,
      customNemesis(defined),
    ]),
  );

/** The maintenance tasks of the built-in systems, such as etcd's `compact`. */
const maintenanceNemeses: Readonly<Record<string, Nemesis>> = Object.fromEntries(
  Object.values<System>(systems).flatMap(({ name, maintenance = {} }) =>
    Object.entries(maintenance).map(
      ([family, task]) => [family, maintenanceNemesis(name, family, task)] as const,
    ),
  ),
);

export const allNemesesOf = (definitions: Definitions): Readonly<Record<string, Nemesis>> => ({
  ...nemeses,
  ...maintenanceNemeses,
  ...definitions.nemeses,
});

/** Whether the plan's system and workload are dsp's own. */
export const hasBuiltInClients = ({ system, workload }: Plan): boolean =>
  (Object.hasOwn(systems, system) && Object.hasOwn(workloads, workload)) ||
  isMaelstromPlan({ system, workload });

/**
 * Whether the plan tests a Maelstrom node. It checks both names, because a configuration file may
 * define a custom system `maelstrom`.
 */
export const isMaelstromPlan = ({ system, workload }: Pick<Plan, 'system' | 'workload'>): boolean =>
  system === maelstrom.name && Object.hasOwn(maelstromWorkloads, workload);

/**
 * Whether the plan may use a nemesis of the configuration. Also true for a built-in nemesis whose
 * name the configuration may redefine.
 */
export const hasCustomNemeses = (plan: Plan): boolean =>
  plan.nemeses.some((family) => family !== 'none' && !reservedFamilies.includes(family));

/** Whether the plan works without a configuration file. */
export const isBuiltIn = (plan: Plan): boolean =>
  hasBuiltInClients(plan) && !hasCustomNemeses(plan);

/** Reads the configuration only if the plan needs it, from the path in the plan's `--config`. */
export const definitionsFor = async (plan: Plan, folder: string): Promise<Definitions> =>
  isBuiltIn(plan)
    ? builtIn
    : withScenarioFile(
        definitionsWith(await loadConfig(plan.given?.config, folder)),
        plan.options,
        folder,
      );

/** Loads the file that `--scenario` names, if there is one. */
export async function withScenarioFile(
  definitions: Definitions,
  options: Plan['options'],
  folder = process.cwd(),
): Promise<Definitions> {
  const path = scenarioFileOf({ options });
  if (path === undefined) return definitions;
  return { ...definitions, scenarios: new Map([[path, await loadScenario(path, folder)]]) };
}

/**
 * The definitions for a run under this runtime. A simulation loads the configuration again, so that
 * the user's own clients live in its virtual time and network.
 */
export async function definitionsIn(
  runtime: Runtime,
  plan: Plan,
  definitions: Definitions,
): Promise<Definitions> {
  const { file } = definitions;
  if (runtime.simulated === undefined || file === undefined || isBuiltIn(plan)) return definitions;
  const simulated = await runtime.simulated();
  try {
    const loaded = await loadConfig(file, '.', (path) => simulated.load(path));
    // A script directs the simulation from outside.
    const { scenarios, stepParts } = definitions;
    return { ...definitionsWith(loaded, simulated.surroundings), scenarios, stepParts };
  } catch (error) {
    suggestProcesses(error);
    throw error;
  }
}
