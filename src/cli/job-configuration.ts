/** Loads a folder's configuration for `dsp init --ci`, and asks dsp's commands what it allows. */
import { readFileSync, realpathSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { pathToFileURL } from 'node:url';
import { importModule } from '../config/import-module.ts';
import { type Load, loadConfig, type LoadedConfig } from '../config/load.ts';
import { resolveLoaded } from '../config/resolve.ts';
import type { CompleteConfig } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { fields } from '../core/data/fields.ts';
import { present } from '../core/data/present.ts';
import { DspError } from '../core/errors.ts';
import { commandLoadOf } from '../core/model/command-load.ts';
import type { Plan } from '../core/model/plan.ts';
import { hasExternalRoles } from '../core/model/roles.ts';
import { currentRules } from '../core/model/rules.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import { fillInMark } from '../core/seams/client-bug.ts';
import type { System } from '../core/seams/system.ts';
import { addEnvironment } from '../redaction/current.ts';
import { runsOn } from '../run/clients/session-calls.ts';
import { type Definitions, definitionsWith } from '../run/plan/definitions.ts';
import { resolvePlan } from '../run/plan/plan.ts';
import { validateExploration } from '../services/explore/run/refusals.ts';
import type { JobConfiguration } from './init/ci-configuration.ts';
import { exampleAction } from './init/service-workload.ts';
import { firstRoundOptions } from './search/set-up.ts';
import { withSelection } from './select-pattern.ts';

/**
 * A new project may not have installed dsp yet, and the placeholders of its draft would refuse to
 * load. Their values decide nothing about the jobs.
 */
const asDraft: Load = async (path, name) => {
  const url = pathToFileURL(realpathSync(path)).href;
  const hooks = registerHooks({
    load(each, context, next) {
      const loaded = next(each, context);
      if (each !== url) return loaded;
      return { ...loaded, source: readFileSync(path, 'utf8').replaceAll(fillInMark, 'unfinished') };
    },
  });
  try {
    return await importModule(url, name, { providesHarness: true });
  } finally {
    hooks.deregister();
  }
};

/** The jobs will not have this shell's `DSP_*` variables, so those are ignored. */
export async function jobConfigurationIn(folder: string): Promise<JobConfiguration> {
  // An error of the file may quote a secret.
  addEnvironment([folder]);
  const file = (await loadConfig(undefined, folder, asDraft))!;
  const resolved = resolveLoaded(file, { flags: {}, environment: {}, path: undefined });
  const definitions = definitionsWith(file);
  const config = withSelection(resolved, {}, definitions);
  const hasTraffic = file.traffic !== undefined;
  const exploration = unvalidatedExploration(config, hasTraffic, definitions);
  const explored = resolvePlan(exploration, definitions);
  const { system } = explored;
  const { isVirtual, usesImages } = traitsOf(config.runtime);
  const workload = fields(fields(file.workloads)[config.workload]);
  const actions = Object.entries(fields(workload['actions']));
  const isExample = actions.some(
    ([name, action]) => `${name}: ${String(action)}` === exampleAction,
  );
  return {
    isSimulated: isVirtual,
    usesImages,
    nemeses: config.nemesis.filter((name) => name !== 'none'),
    hasTimeLimit: resolved.given.settings.includes('timeLimit'),
    hasClient:
      hasTraffic || Object.values(definitions.workloads).some((each) => runsOn(each, system)),
    hasCommand: commandLoadOf({ options: config.option }) !== undefined,
    hasActions: actions.length > 0,
    hasChecks: ['once', 'invariants', 'checks'].some((name) => !isEmpty(workload[name])),
    hasTraffic,
    hasOnlyTraffic: hasTraffic && (actions.length === 0 || isExample),
    hasAddresses: hasExternalRoles(system),
    hasOutside: (system.outside ?? []).length > 0,
    isAllImages: isAllImages(system, file),
    canSearch: refusalOf(() => firstRoundOptions(config.option, config)) === undefined,
    whyNotExplored: refusalOf(() => validateExploration(exploration, explored)),
    images: Object.values(system.roles).flatMap(({ image }) => image ?? []),
  };
}

/** A whole validation would refuse a draft, or programs that only the job builds. */
const unvalidatedExploration = (
  config: CompleteConfig,
  hasTraffic: boolean,
  { systems }: Definitions,
): Plan => ({
  format: 'dsp-plan',
  version: 1,
  rules: currentRules,
  ...settingsFromConfig({ ...config, nemesis: [], runtime: 'process' }),
  ...present({ roles: systems[config.system]?.plannedRoles }),
  explore: { preemptions: 1, overrides: [], ...(hasTraffic && { traffic: {} }) },
});

const isEmpty = (value: unknown): boolean =>
  typeof value !== 'function' && Object.keys(value ?? {}).length === 0;

function isAllImages({ name }: System, file: LoadedConfig): boolean {
  const { compose, roles } = fields(fields(file.systems)[name]);
  return (
    compose !== undefined &&
    fields(compose)['programs'] === undefined &&
    Object.values(fields(roles)).every((role) => fields(role)['command'] === undefined)
  );
}

function refusalOf(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof DspError) || thrown.code !== 'usage') throw thrown;
    return thrown.message;
  }
}
