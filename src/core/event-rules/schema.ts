/** Validates a rule that comes from a plan on disk. */
import { z } from 'zod';
import type { PlannedRule } from '../model/event-rules.ts';

const name = z.string('a name');
const names = z.array(name, 'a list of names');
const named = {
  name,
  by: names,
  group: name.exactOptional(),
  isRequired: z.literal(true).exactOptional(),
};

export const plannedRuleSchema: z.ZodType<PlannedRule> = z.discriminatedUnion(
  'kind',
  [
    z.object({
      ...named,
      kind: z.enum(['never-decreases', 'never-changes']),
      field: name,
      events: names,
      notation: z.enum(['decimal', 'parts', 'either'], 'a notation').exactOptional(),
    }),
    z.object({
      ...named,
      kind: z.literal('one-at-a-time'),
      acquired: name,
      acted: names,
      released: names,
      generation: name,
      isOnDemand: z.boolean('true or false'),
    }),
    z.object({ ...named, kind: z.literal('every-gets'), begun: name, ended: names }),
  ],
  'a rule',
);
