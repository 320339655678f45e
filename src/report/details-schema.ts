/**
 * Validates the `details` of a finding before they are drawn, because a verdict file may be damaged
 * and a custom checker may put anything there. Each parser returns undefined for details of another
 * shape, which are then shown as JSON.
 */
import { z } from 'zod';
import type { LinearizabilityCounterexample } from '../core/findings/counterexample.ts';
import type { IsolationStep, IsolationTransaction } from '../core/findings/isolation.ts';
import type { Period } from '../core/findings/period.ts';

const text = z.string();
const number = z.number();

const described = (shape: z.ZodRawShape) => z.looseObject({ ...shape, description: text });

const operation = {
  invokeIndex: number,
  process: z.union([number, text]),
  outcome: z.enum(['ok', 'fail', 'info']),
};
const transaction = described(operation);
const step = described({
  from: transaction,
  because: text,
  key: text.optional(),
  values: z.array(text).optional(),
});
const counterexample = z.looseObject({
  model: text,
  operations: z.array(described({ ...operation, callNs: number, returnNs: number.optional() })),
  initial: text.optional(),
  partials: z.array(
    z.object({
      order: z.array(number),
      states: z.array(text),
      stuck: z
        .array(z.object({ invokeIndex: number, why: text }))
        .min(1)
        .optional(),
    }),
  ),
  blocked: number,
});
const period = described({
  invokeIndex: number,
  process: z.union([number, text]),
  fromNs: number,
  untilNs: number.optional(),
});

export const counterexampleIn = (details: unknown) =>
  counterexample.safeParse(details).data as LinearizabilityCounterexample | undefined;

/** The steps of an isolation cycle. */
export const stepsIn = (steps: unknown) =>
  z.array(step).min(1).safeParse(steps).data as readonly IsolationStep[] | undefined;

/** The transactions of an anomaly that is not a cycle. */
export const transactionsIn = (value: unknown) =>
  z.array(transaction).min(1).safeParse(value).data as readonly IsolationTransaction[] | undefined;

export const periodsIn = (value: unknown) =>
  z.array(period).min(1).safeParse(value).data as readonly Period[] | undefined;
