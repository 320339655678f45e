/**
 * The flags `--bin` and `--scenario` for a command that repeats a recorded run. The command must
 * name them, because dsp never starts or loads what only a stored plan names.
 */
import type { Plan } from '../model/plan.ts';
import { quoted } from './shell-quoting.ts';
import { scenarioFileOf } from '../model/scenarios.ts';

/** With a leading space; empty for any other run. */
export function binFlagOf({ system, options }: Plan): string {
  const named = {
    bin: system === 'maelstrom' ? options['bin'] : undefined,
    scenario: scenarioFileOf({ options }),
  };
  return Object.entries(named)
    .map(([flag, value]) => (value === undefined ? '' : ` --${flag} ${quoted(value)}`))
    .join('');
}
