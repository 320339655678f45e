/**
 * Validates the systems, workloads and nemeses that a configuration file defines, and converts them
 * into the harness's own types.
 */
import { dirname } from 'node:path';
import { copyCallSite } from '../../services/actions/source-lines.ts';
import type { LoadedConfig } from '../load.ts';
import { usageError } from '../../core/errors.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { hasActions } from '../../services/actions/define-actions.ts';
import { checkActions } from '../../services/actions/schema.ts';
import { actionsWorkloadFrom } from '../../services/actions/workload.ts';
import type { NemesisDefinition, OneShotDefinition } from './define-nemesis.ts';
import { checkedNemesis } from './nemesis-schema.ts';
import { checkedSystem } from './system-schema.ts';
import { systemFrom } from './system.ts';
import { withVariedSettings } from './varied-settings.ts';
import { withStockClient } from './with-stock-client.ts';
import { checkedWorkload } from './workload-schema.ts';
import { workloadFrom } from './workload.ts';
import { sharedIntentsIn } from './intent-schema.ts';

/**
 * The file's systems by name. Throws a usage error that names the file and the field.
 * `surroundings` are the sockets and timers of a simulation; the default is the real ones.
 */
export const systemsIn = (
  file: LoadedConfig | undefined,
  builtInNames: readonly string[],
  surroundings?: Surroundings,
): Readonly<Record<string, System>> =>
  convertSection(file, 'systems', builtInNames, (configPath, name, value) => {
    const folder = dirname(file!.path);
    const checked = checkedSystem(configPath, value);
    const system = withStockClient(
      checked,
      { folder, isSimulated: surroundings !== undefined },
      (definition) => systemFrom(configPath, name, definition, surroundings, folder),
    );
    return withVariedSettings(system, checked.varied);
  });

/**
 * The file's workloads by name; throws like `systemsIn`. A workload defines either low-level
 * operations, or actions: operations in the user's terms, such as `deposit`.
 */
export const workloadsIn = (
  file: LoadedConfig | undefined,
  builtInNames: readonly string[],
  surroundings?: Surroundings,
): Readonly<Record<string, Workload>> =>
  convertSection(file, 'workloads', builtInNames, (configPath, name, value) => {
    const systemOf = ({ system }: { readonly system?: object }) =>
      system && nameOfSystem(configPath, file, system);
    if (hasActions(value)) {
      checkActions(configPath, value);
      const actions = {
        ...value,
        effects: { ...(file && sharedIntentsIn(file)), ...value.effects },
      };
      copyCallSite(value, actions);
      return actionsWorkloadFrom(configPath, name, systemOf(value), actions, surroundings);
    }
    const definition = checkedWorkload(configPath, value);
    return workloadFrom(configPath, name, systemOf(definition), definition);
  });

export interface DefinedNemesis {
  /** Identifies the definition in messages: `dsp.config.ts: nemeses.isolate`. */
  readonly configPath: string;
  readonly name: string;
  /** The name of the only system that it runs on. */
  readonly system: string | undefined;
  readonly definition: NemesisDefinition | OneShotDefinition;
}

/** The file's custom nemeses (sources of faults) by name; throws like `systemsIn`. */
export const nemesesIn = (
  file: LoadedConfig | undefined,
  builtInNames: readonly string[],
): Readonly<Record<string, DefinedNemesis>> =>
  convertSection(file, 'nemeses', builtInNames, (configPath, name, value) => {
    // A nemesis's options are written `--option NAME.target`, so a dot in NAME is ambiguous.
    if (name.includes('.')) throw usageError(`${configPath} must have a name without dots`);
    const definition = checkedNemesis(configPath, value);
    const system = definition.system && nameOfSystem(configPath, file, definition.system);
    return { configPath, name, system, definition };
  });

/** The name under which the file lists this very object in `systems`. */
function nameOfSystem(configPath: string, file: LoadedConfig | undefined, system: object): string {
  const named = Object.entries(file?.systems ?? {}).find(([, each]) => each === system);
  if (named !== undefined) return named[0];
  throw usageError(
    `${configPath}.system must be one of the systems of this file`,
    'systems: { … }',
  );
}

/** A name becomes part of the names of folders, images and containers. */
const nameForm = /^[a-z0-9]([a-z0-9._-]{0,40}[a-z0-9])?$/;

/** Checks the names in one section of the file, and converts each definition with `convert`. */
function convertSection<T>(
  file: LoadedConfig | undefined,
  section: 'systems' | 'workloads' | 'nemeses',
  builtInNames: readonly string[],
  convert: (configPath: string, name: string, value: unknown) => T,
): Readonly<Record<string, T>> {
  const { name: fileName = '', [section]: values = {} } = file ?? {};
  if (section === 'nemeses' && Array.isArray(values))
    throw usageError(
      `${fileName}: nemeses defines custom faults, and must be an object of them by their names`,
      "nemesis: ['kill'] selects the faults of a run",
    );
  if (typeof values !== 'object' || values === null || Array.isArray(values))
    throw usageError(
      `${fileName}: ${section} must be an object of ${section} by their names`,
      `${section}: { 'my-name': … }`,
    );
  const converted = Object.entries(values).map(([name, value]) => {
    const configPath = `${fileName}: ${section}.${name}`;
    if (!nameForm.test(name))
      throw usageError(
        `${configPath} must have a name of lowercase letters, digits, dots and dashes`,
        'for example my-kv',
      );
    if (builtInNames.includes(name))
      throw usageError(`${configPath} must have another name: ${name} is one of dsp's own`);
    return [name, convert(configPath, name, value)] as const;
  });
  return Object.fromEntries(converted);
}
