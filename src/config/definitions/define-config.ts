/**
 * The type of a `dsp.config.ts`'s export. The schema is loaded lazily, because a test that only
 * checks histories does not need it.
 */
import type { SettingsInput } from '../schema.ts';
import type { ActionsDefinition } from '../../services/actions/define-actions.ts';
import type { NemesisDefinition, OneShotDefinition } from './define-nemesis.ts';
import type { SystemDefinition, RolesDefinition } from './define-system.ts';
import type { TrafficComparison, TrafficDefinition } from './define-traffic.ts';
import type { WorkloadDefinition } from './define-workload.ts';
import type { EffectIntents } from '../../core/model/intent.ts';
import type { ScenarioDefinition } from '../../core/seams/scenario.ts';
import type { StepPart } from '../../core/seams/step-parts.ts';

/** Every setting is optional. User-defined systems, workloads and nemeses are listed by name. */
export interface Config extends SettingsInput {
  /** Seeds all random choices. `defineConfig` also takes a whole number. */
  seed?: string | undefined;
  /** Their names are valid values of `system`. */
  readonly systems?: Readonly<Record<string, SystemDefinition | RolesDefinition>>;
  /** Their names are valid values of `workload`. */
  readonly workloads?: Readonly<Record<string, WorkloadDefinition | ActionsDefinition>>;
  /** Their names are valid values of `nemesis`. */
  readonly nemeses?: Readonly<Record<string, NemesisDefinition | OneShotDefinition>>;
  /** Further steps of a cluster's sweep. `--scenario NAME` runs one alone. */
  readonly scenarios?: readonly ScenarioDefinition[];
  /** Further situations, faults and endings, which a cluster's sweep combines with dsp's own. */
  readonly stepParts?: readonly StepPart[];
  /**
   * The command that is the load of a sweep, or the folder of a test template. It runs without a
   * shell. `--workload` selects a client's workload instead.
   */
  readonly load?: string | readonly string[];
  /** The requests that `dsp explore` tests, unless `--workload` selects actions. */
  readonly traffic?: string | TrafficDefinition;
  /** How `dsp explore` compares the results of recorded traffic [like the workload]. */
  readonly explore?: TrafficComparison;
  /** What may be missing, repeated or late, for all workloads and for recorded traffic. */
  readonly effects?: EffectIntents;
  /** Additional names of fields, columns, headers and variables whose values are secret. */
  readonly redact?: readonly string[];
}

/** Adds types to the configuration in a `dsp.config.ts`. It is checked when it is loaded. */
export const defineConfig = (config: Omit<Config, 'seed'> & Pick<SettingsInput, 'seed'>): Config =>
  (Number.isSafeInteger(config?.seed)
    ? { ...config, seed: String(config.seed) }
    : config) as Config;

/** The JSON schema of a configuration, for editors. */
export async function configJsonSchema(): Promise<object> {
  const { jsonSchema } = await import('../schema.ts');
  return jsonSchema();
}
