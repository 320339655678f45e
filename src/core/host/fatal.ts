/** Ends this process from code that cannot return or throw, such as an interrupt. */
import { closeSync, writeSync } from 'node:fs';
import { type DspError, exitStatus } from '../errors.ts';

/** Writes the error to stderr. A parent process quotes the last line. */
let report = (error: DspError): void => void writeSync(2, `${error.message}\n`);

export function reportFatalErrorsBy(write: (error: DspError) => void): void {
  report = write;
}

export function exitImmediately(error: DspError): never {
  report(error);
  // The interrupt came through the inspector, so Node.js would print a debugger message.
  closeSync(2);
  // Skips the listeners of `exit`, which would mistake this for an exit by user code.
  return (process as unknown as { reallyExit(status: number): never }).reallyExit(exitStatus.usage);
}
