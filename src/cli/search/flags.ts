/** `--budget-seconds`, and the flags that it cannot be combined with. */
import { Flags } from '@oclif/core';
import { usageError } from '../../core/errors.ts';
import { wholeNumberFlag } from '../numbers.ts';
import type { ParsedFlags } from '../select-pattern.ts';

export const budgetFlag = Flags.string({
  helpValue: '3600',
  summary:
    "after a sweep's first round, search with drawn settings, loads and faults until this time is up",
});

const budgetSecondsMax = 7 * 86_400;

const conflicts = {
  only: 'a search chooses its steps; --skip leaves some out',
  scenario: 'a search chooses its steps; --skip leaves some out',
  tries: 'a search already repeats what it finds',
  'time-limit': 'the budget is the time limit',
  repeat: 'give a larger budget instead',
  'until-fail': '--stop-on-violation ends a search at its first finding',
  'check-determinism': 'a search already reruns each finding',
  keep: 'the command of a finding takes --keep',
};

/** Undefined without the flag. */
export function budgetOf(flags: ParsedFlags): number | undefined {
  const text = flags['budget-seconds'] as string | undefined;
  if (text === undefined) return undefined;
  for (const [name, hint] of Object.entries(conflicts))
    if (flags[name]) throw usageError(`--budget-seconds cannot be combined with --${name}`, hint);
  return wholeNumberFlag('--budget-seconds', text, 1, budgetSecondsMax, 3600);
}
