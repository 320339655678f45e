/** Reads `--known` and `--fail-on`, and prints their warnings. */
import { readPolicy, type FailurePolicy } from '../campaign/policy.ts';
import { usageError } from '../core/errors.ts';
import { printMessage } from './output.ts';

interface PolicyFlags {
  readonly known?: string | undefined;
  readonly 'fail-on'?: string | undefined;
}

/** The policy that decides which failures fail the command; undefined without either flag. */
export function policyOf(flags: PolicyFlags, isCampaign = false): FailurePolicy | undefined {
  const policy = readPolicy(flags.known, flags['fail-on']);
  if (!isCampaign && policy?.failOn.includes('unreached'))
    throw usageError('--fail-on unreached needs many runs', 'dsp campaign takes it');
  for (const warning of policy?.warnings ?? []) printMessage(`dsp: warning: ${warning}`);
  return policy;
}
