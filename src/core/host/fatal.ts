/**
 * Ends this process from code that can neither return nor throw, such as code that another thread
 * runs through the inspector to interrupt a blocked event loop.
 */
import { closeSync, writeSync } from 'node:fs';
import { type DspError, exitStatus } from '../errors.ts';

/** Writes the error to stderr. A parent process quotes the last line. */
let report = (error: DspError): void => void writeSync(2, `${error.message}\n`);

/** Replaces the function that prints the error. */
export function reportFatalErrorsBy(write: (error: DspError) => void): void {
  report = write;
}

/** Prints the error, and exits with the status of a usage error, without any cleanup. */
export function exitImmediately(error: DspError): never {
  report(error);
  // Otherwise Node.js would print a message about its debugger, because the inspector is connected.
  closeSync(2);
  // Skips the listeners of `exit`, which would mistake this for an exit by user code.
  return (process as unknown as { reallyExit(status: number): never }).reallyExit(exitStatus.usage);
}
