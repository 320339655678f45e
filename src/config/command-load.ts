/** Converts the field `load` of a configuration into the settings for which it stands. */
import { fields } from '../core/data/fields.ts';
import { usageError } from '../core/errors.ts';
import { sweepCommand } from '../core/model/command-load.ts';
import { sweepName } from '../core/model/sweep.ts';
import { commandLine } from '../core/text/shell-quoting.ts';
import { shown } from '../core/text/shown.ts';
import { isCommand, isNonEmptyString } from './definitions/check-definition.ts';
import type { LoadedConfig } from './load.ts';
import type { SettingsInput } from './schema.ts';

/** Only a sweep can judge a command, so that is what `dsp test` runs by default. */
export function settingsOfLoad(file: LoadedConfig | undefined): SettingsInput {
  if (file?.load === undefined) return {};
  const { name, load, values } = file;
  const line = isCommand(load) ? commandLine(load) : load;
  if (!isNonEmptyString(line))
    throw usageError(
      `${name}: load is ${shown(load)}; it must be a command, or the folder of a test template`,
      "for example ['./stress.sh', '--writes', '100']",
    );
  if (sweepCommand in fields(values['option']))
    throw usageError(`${name}: load and the option ${sweepCommand} are two loads: give one`);
  return { nemesis: [sweepName], option: { [sweepCommand]: line } };
}
