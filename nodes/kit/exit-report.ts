/** The error message that a node prints when it exits, and its exit status. */
import { DspError, exitStatus, messageOf } from '../../src/core/errors.ts';

/**
 * A `DspError` is an expected error, such as a bad configuration, and is printed as one sentence.
 * Anything else is a bug, and is printed with its stack.
 */
export function exitMessage(thrown: unknown): string {
  if (thrown instanceof DspError)
    return thrown.hint === undefined ? thrown.message : `${thrown.message} (${thrown.hint})`;
  return thrown instanceof Error ? (thrown.stack ?? thrown.message) : messageOf(thrown);
}

/** A `DspError` has its own status. Anything else gets the status for a failure of dsp itself. */
export const exitStatusFor = (thrown: unknown): number =>
  thrown instanceof DspError ? thrown.exitStatus : exitStatus.harness;
