/** A check that does not apply is `unknown`. It is ignored if the other checks decided the run. */
import type { CheckResult } from '../../core/findings/verdict.ts';
import type { VerdictFile } from '../../store/verdict-file.ts';

export const isIgnored = (
  { verdict }: Pick<VerdictFile, 'verdict'>,
  { notApplicable }: Pick<CheckResult, 'notApplicable'>,
): boolean => notApplicable === true && (verdict === 'valid' || verdict === 'invalid');
