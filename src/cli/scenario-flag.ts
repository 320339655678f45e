/** `--scenario`, which stands for a sweep whose only step is that scenario. */
import { Flags } from '@oclif/core';
import { usageError } from '../core/errors.ts';
import { sweepScenario } from '../core/model/scenarios.ts';
import { sweepName } from '../core/model/sweep.ts';

export const scenarioFlag = Flags.string({
  helpValue: 'scenario.ts',
  summary: 'run one scenario instead of nemeses: a file, or the name of a configured one',
});

/** Returns the flags with the settings that `--scenario` stands for. */
export function withScenarioFlag<Parsed extends Readonly<Record<string, unknown>>>(
  flags: Parsed,
): Parsed {
  const { scenario, nemesis = [sweepName], option = [] } = flags;
  if (typeof scenario !== 'string') return flags;
  if (String(nemesis) !== sweepName)
    throw usageError('--scenario defines the faults, so it cannot be combined with --nemesis');
  return { ...flags, nemesis, option: [...(option as string[]), `${sweepScenario}=${scenario}`] };
}
