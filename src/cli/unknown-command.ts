/**
 * Rejects an unknown command before oclif searches for it, so that the error can suggest the
 * nearest one.
 */
import type { Interfaces } from '@oclif/core';
import { usageError } from '../core/errors.ts';
import { nearestHint } from '../core/text/nearest.ts';

/** Throws a usage error, also for the argument of `help`. */
export function refuseUnknownCommand(argv: readonly string[], config: Interfaces.Config): void {
  const [first, second] = argv;
  const typed = first === 'help' ? second : first;
  if (typed === undefined || typed.startsWith('-')) return;
  const known = config.commands.filter(({ hidden }) => !hidden).map(({ id }) => id);
  if (config.findCommand(typed) === undefined)
    throw usageError(`unknown command ${typed}`, nearestHint(typed, known));
}
