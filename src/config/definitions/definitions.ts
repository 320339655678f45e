/** Checks the systems, workloads and nemeses that a configuration file defines. */
import { dirname } from 'node:path';
import type { LoadedConfig } from '../load.ts';
import { usageError } from '../../core/errors.ts';
import type { Surroundings } from '../../core/seams/surroundings.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { hasActions } from '../../actions/define-actions.ts';
import { checkActions } from '../../actions/schema.ts';
import { actionsWorkloadFrom } from '../../actions/workload.ts';
import type { NemesisDefinition } from './define-nemesis.ts';
import { checkedNemesis } from './nemesis-schema.ts';
import { checkedSystem } from './system-schema.ts';
import { systemFrom } from './system.ts';
import { checkedWorkload } from './workload-schema.ts';
import { workloadFrom } from './workload.ts';

/** Throws a usage error that names the file and the field. */
export const systemsIn = (
  file: LoadedConfig | undefined,
  taken: readonly string[],
  surroundings?: Surroundings,
): Readonly<Record<string, System>> =>
  defined(file, 'systems', taken, (place, name, value) =>
    systemFrom(place, name, checkedSystem(place, value), surroundings, dirname(file!.path)),
  );

/** Throws a usage error that names the file and the field. */
export const workloadsIn = (
  file: LoadedConfig | undefined,
  taken: readonly string[],
  surroundings?: Surroundings,
): Readonly<Record<string, Workload>> =>
  defined(file, 'workloads', taken, (place, name, value) => {
    const systemOf = ({ system }: { readonly system?: object }) =>
      system && nameOfSystem(place, file, system);
    if (hasActions(value)) {
      checkActions(place, value);
      return actionsWorkloadFrom(place, name, systemOf(value), value, surroundings);
    }
    const definition = checkedWorkload(place, value);
    return workloadFrom(place, name, systemOf(definition), definition);
  });

export interface DefinedNemesis {
  /** Identifies the definition in messages: `dsp.config.ts: nemeses.isolate`. */
  readonly place: string;
  readonly name: string;
  /** The name of the only system that it runs on. */
  readonly system: string | undefined;
  readonly definition: NemesisDefinition;
}

/** Throws a usage error that names the file and the field. */
export const nemesesIn = (
  file: LoadedConfig | undefined,
  taken: readonly string[],
): Readonly<Record<string, DefinedNemesis>> =>
  defined(file, 'nemeses', taken, (place, name, value) => {
    // A dot separates the family from the rest of an option's name.
    if (name.includes('.')) throw usageError(`${place} must have a name without dots`);
    const definition = checkedNemesis(place, value);
    const system = definition.system && nameOfSystem(place, file, definition.system);
    return { place, name, system, definition };
  });

function nameOfSystem(place: string, file: LoadedConfig | undefined, system: object): string {
  const named = Object.entries(file?.systems ?? {}).find(([, each]) => each === system);
  if (named !== undefined) return named[0];
  throw usageError(`${place}.system must be one of the systems of this file`, 'systems: { … }');
}

/** A name becomes part of the names of folders, images and containers. */
const nameForm = /^[a-z0-9]([a-z0-9._-]{0,40}[a-z0-9])?$/;

function defined<T>(
  file: LoadedConfig | undefined,
  section: 'systems' | 'workloads' | 'nemeses',
  taken: readonly string[],
  make: (place: string, name: string, value: unknown) => T,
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
  const made = Object.entries(values).map(([name, value]) => {
    const place = `${fileName}: ${section}.${name}`;
    if (!nameForm.test(name))
      throw usageError(
        `${place} must have a name of lowercase letters, digits, dots and dashes`,
        'for example my-kv',
      );
    if (taken.includes(name))
      throw usageError(`${place} must have another name: ${name} is one of dsp's own`);
    return [name, make(place, name, value)] as const;
  });
  return Object.fromEntries(made);
}
