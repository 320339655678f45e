/**
 * The flags `--bin`, `--scenario` and `--command` for a command that repeats a recorded run. It
 * must name them, because dsp never starts or loads what only a stored plan names.
 */
import { commandLoadOf } from '../model/command-load.ts';
import type { Plan } from '../model/plan.ts';
import { quoted } from './shell-quoting.ts';
import { scenarioFileOf } from '../model/scenarios.ts';

/** With a leading space; empty for any other run. */
export function binFlagOf({ system, options }: Plan): string {
  const named = {
    bin: system === 'maelstrom' ? options['bin'] : undefined,
    scenario: scenarioFileOf({ options }),
    command: commandLoadOf({ options }),
  };
  return Object.entries(named)
    .map(([flag, value]) => (value === undefined ? '' : ` --${flag} ${quoted(value)}`))
    .join('');
}
