/**
 * An error in a user's client that no reply of the system can excuse, such as a placeholder that
 * was never filled in. It ends the run as a usage error, instead of becoming an operation's result.
 */
import { type DspError, usageError } from '../errors.ts';

/** What `dsp init` writes where the user must supply a value. */
export const fillInMark = 'FILL-IN';

/** Global, because a configuration may import another copy of the package than the running one. */
const bugKey = Symbol.for('dsp.clientBug');

export const clientBug = (message: string, hint?: string): DspError =>
  Object.assign(usageError(message, hint), { [bugKey]: true });

export const isClientBug = (thrown: unknown): thrown is DspError =>
  thrown instanceof Error && bugKey in thrown;

export const unfinishedClient = (where: string): DspError =>
  clientBug(
    `the client is not finished: ${where} still has ${fillInMark}`,
    'edit `connect` in the configuration; docs/guides/clients.md has examples',
  );
