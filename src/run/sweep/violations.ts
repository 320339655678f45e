/** Recognises the marks at which a sweep stops. The verdict itself comes from the checkers. */
import { nodeExited } from '../../../checkers/unexpected-exits.ts';
import { fields } from '../../core/data/fields.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { assertionFailed } from '../../core/model/assertions.ts';

/** After a `crash` a node stays down. A `mistake` is an error in the workload's code. */
export type Problem = 'violation' | 'crash' | 'mistake';

export function problemIn({ process, f, value }: Entry): Problem | undefined {
  if (process !== phaseProcess) return undefined;
  const { outcome, isCertain, failure, unfinished } = fields(value);
  if (f === 'workload-error') return 'mistake';
  if (f === nodeExited) return outcome === 'restarted' ? undefined : 'crash';
  const isViolation =
    [assertionFailed, 'assertion-failed', 'violation-seen'].includes(f) ||
    (f === 'sweep-leftover' && isCertain === true) ||
    (f === 'invariant' && failure !== undefined && unfinished === undefined);
  return isViolation ? 'violation' : undefined;
}
