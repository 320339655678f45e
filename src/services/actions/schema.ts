/** Validates the user's definition of a workload of actions. */
import { z } from 'zod';
import { usageError } from '../../core/errors.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import {
  checkDefinition,
  func,
  is,
  isFunction,
  isNonEmptyString,
  isStringRecord,
} from '../../config/definitions/check-definition.ts';
import {
  commonFields,
  isChecks,
  refuseUnknownCheckers,
} from '../../config/definitions/workload-schema.ts';
import type { ActionsDefinition } from './define-actions.ts';
import { intentsSchema } from '../../config/definitions/intent-schema.ts';

const isKeys = (value: unknown): boolean =>
  value === 'fresh' ||
  (Number.isSafeInteger(value) && Number(value) > 0) ||
  (Array.isArray(value) &&
    value.length > 0 &&
    value.every((key) => isNonEmptyString(key) || Number.isFinite(key)));

const isWeight = (value: unknown): boolean => Number.isFinite(value) && Number(value) >= 0;

const isCheck = (value: unknown): boolean => isFunction(value) || isNonEmptyString(value);

const invariant = z.preprocess(
  (value) => (isCheck(value) ? { check: value } : value),
  z.strictObject(
    {
      during: is('true or false', (value) => typeof value === 'boolean').optional(),
      check: is('a function with assertions, or a query', isCheck),
    },
    { error: 'a function with assertions, a query, or { during: true, check }' },
  ),
);

const byName = <Value extends z.ZodType>(value: Value, example: string) =>
  z.record(z.string(), value, { error: `an object such as ${example}` });

const schema = z.strictObject({
  ...commonFields,
  setUp: func('a function').optional(),
  login: func('a function').optional(),
  prepare: func('a function').optional(),
  actions: byName(func('a function'), "{ order: ({ http }) => http.post('/orders') }"),
  weights: byName(is('a number from 0', isWeight), '{ order: 3 }').optional(),
  keys: is("a count, a list of numbers or strings, or 'fresh'", isKeys).optional(),
  idempotent: z.array(z.string('the name of an action'), 'a list of actions').optional(),
  readOnly: z.array(z.string('the name of an action'), 'a list of actions').optional(),
  headers: is('an object of strings', isStringRecord).optional(),
  once: byName(
    is('a function that returns ids, or a query', isCheck),
    '{ order: () => ids }',
  ).optional(),
  invariants: byName(invariant, "{ 'none is negative': () => assert(…) }").optional(),
  effects: intentsSchema.optional(),
  explore: z
    .strictObject(
      {
        ignore: z
          .array(is('a table, or table.column', isNonEmptyString), 'a list of tables and columns')
          .optional(),
        settled: is('a function that returns a boolean, or a query', isCheck).optional(),
      },
      { error: "an object such as { ignore: ['audit_log'] }" },
    )
    .optional(),
  checks: is("a list of checks, such as [{ checker: 'set-full' }]", isChecks).optional(),
});

/** Throws a usage error that names the field. `path` is `dsp.config.ts: workloads.x`. */
export function checkActions(path: string, definition: ActionsDefinition): void {
  checkDefinition(schema, path, 'workload with actions', definition);
  const { actions, weights = {}, once = {}, idempotent = [], readOnly = [] } = definition;
  const names = Object.keys(actions);
  if (names.length === 0) throw usageError(`${path}.actions must have at least one action`);
  const named = { weights: Object.keys(weights), once: Object.keys(once), idempotent, readOnly };
  for (const [field, mentioned] of Object.entries(named)) {
    const unknown = mentioned.find((name) => !names.includes(name));
    if (unknown !== undefined)
      throw usageError(
        `${path}.${field} names ${unknown}, which is not an action`,
        nearestHint(unknown, names),
      );
  }
  if (names.every((name) => weights[name] === 0))
    throw usageError(`${path}.weights must leave one action above 0`);
  refuseUnknownCheckers(path, definition.checks ?? []);
}
