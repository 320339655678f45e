/** The fields that several nemeses share. */
import { z } from 'zod';
import { isCrashState, randomState } from '../../src/core/faults/crash-state.ts';
import type { FaultSchema, FaultVariant, NameTypes } from '../../src/core/seams/fault-schema.ts';
import { linkTargetNames } from '../link-targets.ts';
import { targetNames } from '../targets.ts';

export interface OwnFields extends Pick<FaultSchema, 'implied'> {
  /** The fields of a `start` besides its targets, or several variants of them. */
  readonly fields?: () => FaultVariant | FaultVariant[];
}

export const targetedSchema = (
  aimFields: (names: NameTypes) => FaultVariant,
  { fields, implied }: OwnFields,
): FaultSchema => ({
  variants: (names) => [fields?.() ?? {}].flat().map((own) => Object.assign(aimFields(names), own)),
  ...(implied && { implied }),
});

export const nodeAimFields = (names: NameTypes): FaultVariant =>
  rankedFields({
    target: z.enum(targetNames).describe('which nodes of `order` are hit'),
    ...orderFields(names),
  });

export const linkAimFields = (names: NameTypes): FaultVariant => ({
  ...rankedFields({
    target: z.enum(linkTargetNames).describe('which links of the nodes of `order` are hit'),
    ...orderFields(names),
  }),
  senders: z.array(names.host).optional().describe('hits only the links from these to `order`'),
});

export const orderFields = ({ node, role }: NameTypes): FaultVariant => ({
  order: z.array(node).describe('the nodes to choose from, the preferred one first'),
  role: role.optional().describe('the role of these nodes, in which the leader is looked up'),
});

/** The fields of a `Ranked` choice. */
export const rankedFields = (choice: FaultVariant): FaultVariant => ({
  ...choice,
  fallbacks: z
    .array(z.strictObject(choice))
    .optional()
    .describe('other choices, in case the first would hit nothing'),
});

/** The fields of a fault that waits for a node to reach a point, besides `at`. */
export const pointFields = (names: NameTypes): FaultVariant => ({
  ...nodeAimFields(names),
  seed: z.string().optional().describe('without `at`, chooses among the least tried'),
  during: z
    .enum(['start', 'stop'])
    .optional()
    .describe('starts or stops the nodes to reach the point'),
  waitMs: z
    .number()
    .min(0)
    .optional()
    .describe('the timeout for reaching the point, by default 5 s'),
  actionMs: z.number().min(0).optional().describe('extra time to reach the point'),
});

export const switchField = (description: string): z.ZodType =>
  z.boolean().optional().describe(description);

export const shareField = (description: string): z.ZodType =>
  z.number().min(0).max(1).describe(description);

/** A string with a syntax of its own. `title` describes it in errors and in the reference. */
export const parsedString = (title: string, isValid: (text: string) => boolean): z.ZodType =>
  z.string().refine(isValid).meta({ title });

export const crashStateType = (): z.ZodType =>
  parsedString(
    'a state such as `data-lost`, `torn` or `random`',
    (name) => name === randomState || isCrashState(name),
  );
