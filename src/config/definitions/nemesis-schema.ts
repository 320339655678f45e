/** Validates the definition of a custom nemesis in a `dsp.config.ts`. */
import { z } from 'zod';
import {
  checkDefinition,
  func,
  is,
  isFunction,
  optionalString,
  timeoutSeconds,
} from './check-definition.ts';
import type { NemesisDefinition } from './define-nemesis.ts';

const commandStep = z.strictObject({ command: z.custom(isFunction) });
const step = is(
  'a function, or { command: ({ node }) => [program, …arguments] }',
  (value) => isFunction(value) || commandStep.safeParse(value).success,
);

const schema = z.strictObject(
  {
    description: optionalString('a sentence'),
    system: is('a system', (value) => typeof value === 'object' && value !== null).optional(),
    role: optionalString('the name of a role'),
    target: optionalString("targets in one string, such as 'one,leader'"),
    timeoutSeconds,
    start: step,
    stop: step,
    verify: func('a function that returns whether the fault is active'),
  },
  { error: 'a definition of a nemesis: defineNemesis({ start, stop, verify })' },
);

/** Returns the definition, or throws a usage error that names the field. */
export function checkedNemesis(configPath: string, value: unknown): NemesisDefinition {
  checkDefinition(schema, configPath, 'nemesis', value);
  return value as NemesisDefinition;
}
