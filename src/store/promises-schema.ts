/** The schemas of the promises in `plan.json`, and of their results in `verdict.json`. */
import { z } from 'zod';
import { promiseStatuses } from '../core/findings/promise-results.ts';
import { promiseOrigins, survivableFaults, type Promises } from '../core/model/promises.ts';
import { definitionsByField } from '../core/promises/registry.ts';
import { object, stringList, text } from './read-json.ts';

const origin = z.enum(promiseOrigins, promiseOrigins.join(', '));

const valueSchemas = Object.entries(definitionsByField).map(([name, definition]) => [
  name,
  z.custom((value) => definition.accepts(value), definition.expected).exactOptional(),
]);

export const runPromisesSchema = object({
  values: object({
    ...Object.fromEntries(valueSchemas),
    survives: z.array(z.enum(survivableFaults, 'a fault'), 'a list of faults').exactOptional(),
  }) as z.ZodType<Promises>,
  origins: z.record(z.string(), origin, 'an object'),
});

export const promiseResultsSchema = z.array(
  object({
    name: text,
    text,
    origin,
    status: z.enum(promiseStatuses, promiseStatuses.join(', ')),
    steps: stringList,
    why: text.exactOptional(),
    weaker: text.exactOptional(),
  }),
  'a list of promises',
);
