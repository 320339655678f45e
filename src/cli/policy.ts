/** Reads `--known` and `--fail-on`, and prints their warnings. */
import { readPolicy, type Policy } from '../campaign/policy.ts';
import { say } from './output.ts';

interface PolicyFlags {
  readonly known?: string | undefined;
  readonly 'fail-on'?: string | undefined;
}

export function policyOf(flags: PolicyFlags): Policy | undefined {
  const policy = readPolicy(flags.known, flags['fail-on']);
  for (const warning of policy?.warnings ?? []) say(`dsp: warning: ${warning}`);
  return policy;
}
