/**
 * The `DSP_*` variables: one for each setting, and a few others. Any unknown one is an error,
 * because it was probably meant to change what is tested.
 */
import { usageError } from '../core/errors.ts';
import { nearest } from '../core/text/nearest.ts';
import { variableName } from './fields.ts';
import { configKeys } from './schema.ts';

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The time limit for loading a configuration file. Not a setting, because the file itself cannot
 * set it.
 */
export const loadSecondsVariable = 'DSP_LOAD_SECONDS_MAX';

/**
 * The variables that are not settings. `DSP_SECRET_*` are the secrets of recorded requests.
 * `DSP_NODE` holds a node's configuration, and the names after it are for dsp's own tests.
 */
const nonSettings =
  /^DSP_(LOAD_SECONDS_MAX|JOBS_MAX|PRIVATE_FILES_MB|DETAILS|QUEUE(_PASSWORD)?|SECRET_\w+|NODE|CHROMIUM|FUZZ_SEED|TEST_\w+)$/;

/** Throws a usage error that suggests the nearest valid name. An empty variable counts as unset. */
export function refuseUnknownVariables(environment: Environment): void {
  const known = configKeys.map(variableName);
  const unknown = Object.keys(environment).find(
    (name) =>
      name.startsWith(prefix) &&
      environment[name] !== '' &&
      !known.includes(name) &&
      !nonSettings.test(name),
  );
  if (unknown === undefined) return;
  const suggestion = nearest(withoutPrefix(unknown), known.map(withoutPrefix));
  throw usageError(
    `unknown variable ${unknown}`,
    suggestion === undefined
      ? `names that begin with ${prefix} are reserved for ${known.join(', ')}`
      : `did you mean ${prefix}${suggestion}?`,
  );
}

/** The common prefix is removed, because it would make all names look similar. */
const withoutPrefix = (name: string): string => name.slice(prefix.length);
const prefix = 'DSP_';

const loadSecondsDefault = 30;
const loadSecondsLimit = 86_400;

/** Throws a usage error for an invalid number of seconds. */
export function loadSecondsMax(environment: Environment = process.env): number {
  const text = environment[loadSecondsVariable] ?? '';
  if (text === '') return loadSecondsDefault;
  const seconds = Number(text);
  if (seconds > 0 && seconds <= loadSecondsLimit) return seconds;
  throw usageError(
    `${loadSecondsVariable} is ${JSON.stringify(text)}; it must be a number of seconds above 0, up to ${loadSecondsLimit}`,
    `for example ${loadSecondsDefault}`,
  );
}
