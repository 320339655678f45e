/** The error message that a node prints when it exits, and its exit status. */
import { DspError, exitStatus, messageOf } from '../../src/core/errors.ts';

/** One sentence for an error in the configuration; message and stack for a bug. */
export function exitMessage(thrown: unknown): string {
  if (thrown instanceof DspError)
    return thrown.hint === undefined ? thrown.message : `${thrown.message} (${thrown.hint})`;
  return thrown instanceof Error ? (thrown.stack ?? thrown.message) : messageOf(thrown);
}

/** A DspError has its own status; anything else is a bug. */
export const exitStatusFor = (thrown: unknown): number =>
  thrown instanceof DspError ? thrown.exitStatus : exitStatus.harness;
