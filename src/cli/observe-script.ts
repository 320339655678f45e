/** The part of `dsp init -- SCRIPT` that runs the script. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { usageError } from '../core/errors.ts';
import type { ObservedStart } from '../core/model/observed-start.ts';
import { observeStart } from '../runtimes/observation/observe-start.ts';
import { clientKindNamed } from './init/cluster/clients/choice.ts';
import { keepsData } from './init/cluster/observed/analysis.ts';
import { privateFolder } from './init/cluster/observed/references.ts';
import { savedFolder } from './init/cluster/observed/saved-files.ts';
import { alreadyExists, newConfigPath } from './init/write-config.ts';
import { listenForInterruption } from './interruption.ts';
import { printMessage } from './output.ts';

const otherSources = ['server', 'openapi', 'compose', 'procfile'] as const;

type InitFlags = Readonly<
  Record<(typeof otherSources)[number] | 'kind' | 'client', string | undefined>
>;

/** Returns an exit status if it is interrupted. What would stop the draft is checked first. */
export async function observeForInit(
  command: readonly string[],
  folder: string,
  flags: InitFlags,
): Promise<(ObservedStart & AsyncDisposable) | number> {
  const other =
    flags.kind === 'service' ? 'kind service' : otherSources.find((name) => flags[name]);
  if (other !== undefined)
    throw usageError(`--${other} cannot be combined with a script, which starts a cluster`);
  if (flags.client !== undefined) clientKindNamed(flags.client);
  newConfigPath(folder, true);
  const saved = [savedFolder, privateFolder]
    .map((name) => join(folder, name))
    .find((path) => existsSync(path));
  if (saved !== undefined) throw alreadyExists(saved, 'remove it to generate it again');
  using interruption = listenForInterruption(() => printMessage('stopping the script'));
  const signal = interruption.graceful;
  printMessage('running the script in a sandbox, until it has started nothing new for a while');
  try {
    return await observeStart({ command, folder, signal, report: printMessage, keepsData });
  } catch (thrown) {
    if (thrown !== signal.reason) throw thrown;
    return interruption.status!;
  }
}
