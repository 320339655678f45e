/**
 * Recognises the marks at which a sweep (a run that tries one fault at a time) stops. A mark is an
 * entry of the history that the run itself writes: `f` is its name. The verdict comes from the
 * checkers, not from here.
 */
import { nodeExited } from '../../../checkers/exit-marks.ts';
import { fields } from '../../core/data/fields.ts';
import { type Entry, phaseProcess } from '../../core/history/entry.ts';
import { assertionFailed } from '../../core/model/assertions.ts';

/** After a `crash` a node stays down. A `mistake` is an error in the workload's code. */
export type Problem = 'violation' | 'crash' | 'mistake';

/** The problem that the entry shows; undefined if it shows none, or is not a mark. */
export function problemIn({ process, f, value }: Entry): Problem | undefined {
  if (process !== phaseProcess) return undefined;
  const { outcome, isCertain, failure, unfinished, hasBranch } = fields(value);
  if (f === 'workload-error') return 'mistake';
  if (f === nodeExited) return outcome === 'restarted' ? undefined : 'crash';
  if (f === 'sweep-images') return hasBranch === true ? 'violation' : undefined;
  // `assertionFailed` comes from a node's own code, and 'assertion-failed' from the workload.
  const isReported = [assertionFailed, 'assertion-failed', 'violation-seen'].includes(f);
  // A leftover is something that a fault left behind, such as a leaked connection.
  const isCertainLeak = f === 'sweep-leftover' && isCertain === true;
  // An `unfinished` invariant might still have passed with more time.
  const isBrokenInvariant = f === 'invariant' && failure !== undefined && unfinished === undefined;
  return isReported || isCertainLeak || isBrokenInvariant ? 'violation' : undefined;
}
