/**
 * The exit status under `--known` or `--fail-on`. These flags define a gate, which excuses some
 * failures; the worst of the others decides the status.
 */
import type { GateResult } from '../campaign/gate.ts';
import { exitStatus } from '../core/errors.ts';
import { worstStatus } from './verdict-status.ts';

/** A gate that did not pass exits with at least the status of `unknown`. */
export const gateStatus = ({ passed, failing }: GateResult): number =>
  passed ? exitStatus.valid : worstStatus([exitStatus.unknown, ...failing.map(statusOfKind)]);

/**
 * A fingerprint names a kind of failure. Its first word is the verdict, and for an error the second
 * is the error's code.
 */
function statusOfKind(fingerprint: string): number {
  const [verdict, code] = fingerprint.split(' ');
  if (verdict === 'invalid' || verdict === 'unknown') return exitStatus[verdict];
  if (verdict === 'unreached' || verdict === 'warning') return exitStatus.unknown;
  return code === 'usage' || code === 'environment' ? exitStatus[code] : exitStatus.harness;
}
