/**
 * Reads the current Docker context, which Colima and other tools use to point at their daemon.
 * testcontainers ignores contexts. The files are read directly, so the `docker` command need not
 * exist.
 */
import { hash } from 'node:crypto';
import { join } from 'node:path';
import { homeFolder } from '../../core/host/home.ts';
import { environmentError } from '../../core/errors.ts';
import { readText } from '../../core/text/decode-text.ts';

export interface DockerContext {
  readonly name: string;
  /** In the form of `DOCKER_HOST`. */
  readonly host: string;
}

export const chooseAnotherContext =
  'choose another context with docker context use, or DOCKER_CONTEXT';

/** Undefined for the default context, and if `DOCKER_HOST` is set, which takes precedence. */
export function currentContext(env: NodeJS.ProcessEnv): DockerContext | undefined {
  if (env['DOCKER_HOST']) return undefined;
  const folder = env['DOCKER_CONFIG'] || join(homeFolder(), '.docker');
  const name = env['DOCKER_CONTEXT'] || settingsIn(join(folder, 'config.json'))?.currentContext;
  if (typeof name !== 'string' || name === '' || name === 'default') return undefined;
  const file = join(folder, 'contexts', 'meta', hash('sha256', name), 'meta.json');
  const host = settingsIn(file)?.Endpoints?.docker?.Host;
  if (typeof host === 'string' && host !== '') return { name, host };
  throw environmentError(
    `the Docker context ${JSON.stringify(name)} is not defined in ${folder}`,
    chooseAnotherContext,
  );
}

interface Settings {
  readonly currentContext?: unknown;
  readonly Endpoints?: { readonly docker?: { readonly Host?: unknown } };
}

/** Null for a missing or broken file: `docker` too runs without a readable `config.json`. */
function settingsIn(file: string): Settings | null {
  try {
    return JSON.parse(readText(file)) as Settings | null;
  } catch {
    return null;
  }
}
