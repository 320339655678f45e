/**
 * Finds runs in the folder where `dsp test` writes them, using the same flag, variable and setting.
 */
import { existsSync } from 'node:fs';
import { loadConfig } from '../config/load.ts';
import { variableName } from '../config/fields.ts';
import { messageOf } from '../core/errors.ts';
import { isRunFolder } from './find-run.ts';
import { finishedRun } from './finished-run.ts';
import { printMessage } from './output.ts';
import { outDefault, runDefault } from './run-argument.ts';

export interface ResultsFlags {
  readonly out?: string | undefined;
  readonly config?: string | undefined;
}

/**
 * `--out`, else `DSP_OUT`, else `out` of the configuration, else `results`. If the configuration
 * does not load, for example while the user edits it, earlier runs can still be read: `results` is
 * used if it exists, with a warning.
 */
export async function resultsFolder({ out, config }: ResultsFlags): Promise<string> {
  const named = out ?? process.env[variableName('out')];
  if (named !== undefined && named !== '') return named;
  try {
    const configured = (await loadConfig(config, process.cwd()))?.values['out'];
    return typeof configured === 'string' && configured !== '' ? configured : outDefault;
  } catch (thrown) {
    if (config !== undefined || !existsSync(outDefault)) throw thrown;
    printMessage(`dsp: ${messageOf(thrown)}; looking for runs in ${outDefault}`);
    return outDefault;
  }
}

/**
 * The finished run that RUN names. The configuration is not needed if RUN is the path of a folder.
 */
export const namedRun = async (run = runDefault, flags: ResultsFlags): Promise<string> =>
  finishedRun(run, isRunFolder(run) ? outDefault : await resultsFolder(flags));
