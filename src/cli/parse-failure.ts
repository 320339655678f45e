/**
 * Converts oclif's parse errors into dsp's: one sentence that names the flag, and the nearest valid
 * value.
 *
 * oclif does not export the classes of its errors, so they are recognised by their fields.
 */
import { Errors, type Command } from '@oclif/core';
import { usageError, type DspError } from '../core/errors.ts';
import { nearest, nearestHint } from '../core/text/nearest.ts';

type ParseError = Error & {
  readonly flags?: readonly string[];
  readonly args?: readonly (string | { readonly name: string })[];
  readonly parse?: { readonly input?: { readonly flags?: Record<string, Command.Flag.Any> } };
};

/** Undefined for any other error. */
export function parseFailure(thrown: unknown): DspError | undefined {
  if (!(thrown instanceof Errors.CLIError) || thrown instanceof Errors.ExitError) return undefined;
  const error: ParseError = thrown;
  if (error.flags !== undefined) return unknownFlag(error.flags[0] ?? '', error, thrown);
  if (error.args !== undefined) return wrongArguments(error.args, thrown);
  return wrongValue(thrown);
}

function unknownFlag(typed: string, error: ParseError, cause: Error): DspError {
  const [name = ''] = typed.split('=');
  const known = Object.values(error.parse?.input?.flags ?? {}).map((flag) => `--${flag.name}`);
  const suggestion = nearest(name, known);
  return usageError(
    `unknown flag ${name}`,
    suggestion === undefined ? `valid: ${known.join(', ')}` : `did you mean ${suggestion}?`,
    cause,
  );
}

/** oclif lists unexpected arguments as strings, and missing ones as objects. */
function wrongArguments(args: NonNullable<ParseError['args']>, cause: Error): DspError {
  const [first = ''] = args;
  // The URL of a queue may have a password, which oclif's own message repeats.
  if (typeof first === 'string' && /:\/\/.*@/s.test(first))
    return usageError('unexpected argument: a URL', 'it needs its flag, such as --queue');
  return typeof first === 'string'
    ? usageError(`unexpected argument ${first}`, 'see --help', cause)
    : usageError(`the argument ${first.name.toUpperCase()} is missing`, 'see --help', cause);
}

/**
 * Recognises oclif's other errors by their messages, and rewords them. An unrecognised message is
 * kept, without the pointer to the help that oclif appends.
 */
function wrongValue(error: Error): DspError {
  const message = (error.message.split('\nSee more help')[0] ?? '').trim();
  const [, unknown] = /^command (-\S*) not found$/.exec(message) ?? [];
  if (unknown !== undefined)
    return usageError(`unknown flag ${unknown}`, 'dsp --help lists the commands', error);
  const missingValue = /^Flag (--[\w-]+) expects (?:a value|one of these values: (.*))$/s.exec(
    message,
  );
  if (missingValue !== null)
    return usageError(
      `${missingValue[1]} needs a value`,
      missingValue[2] && `valid: ${missingValue[2]}`,
      error,
    );
  const choice = /^Expected (?:(--[\w-]+)=)?(.*) to be one of: (.*)$/s.exec(message);
  if (choice !== null) {
    const [, flag, typed = '', valid = ''] = choice;
    const subject = flag === undefined ? typed : `${flag}: ${typed}`;
    return usageError(`${subject} is not known`, nearestHint(typed, valid.split(', ')), error);
  }
  const repeated = /^Flag (--[\w-]+) can only be specified once$/.exec(message);
  if (repeated !== null) return usageError(`${repeated[1]} is given twice`, 'give it once', error);
  const conflict = /(--[\w-]+)=\S+ cannot also be provided when using (--[\w-]+)/.exec(message);
  if (conflict !== null)
    return usageError(
      `${conflict[1]} and ${conflict[2]} cannot be combined`,
      'give one of them',
      error,
    );
  return usageError(message.replaceAll(/\s+/g, ' '), undefined, error);
}
