/**
 * Loads oclif's configuration from package.json, with paths changed to the sources when dsp runs
 * from them.
 */
import { Config, settings, type Interfaces } from '@oclif/core';
import { runsFromSources } from '../core/host/origin.ts';
import { loadCommands } from './commands/index.ts';
import { packageFolder, readManifest } from './package-folder.ts';

/** Loads the commands that `argv` names, or all of them without it. */
export async function loadOclif(argv?: readonly string[]): Promise<Config> {
  await loadCommands(argv);
  // With NODE_ENV=test oclif would look for ts-node, but Node itself runs the sources.
  settings.enableAutoTranspile = false;
  const reviver = runsFromSources ? toSourcePath : undefined;
  const pjson = JSON.parse(readManifest(), reviver) as Interfaces.PJSON;
  return Config.load({ root: packageFolder.pathname, pjson, isRoot: true });
}

/** `./dist/src/cli/help.js` → `./src/cli/help.ts`. */
function toSourcePath(key: string, value: unknown): unknown {
  return key === 'target' && typeof value === 'string'
    ? value.replace('./dist/', './').replace(/\.js$/, '.ts')
    : value;
}
