/** Parses and validates the state that a Toxiproxy server returns. */
import { z } from 'zod';
import { harnessError } from '../../core/errors.ts';

export const shownToxic = z.object({
  name: z.string(),
  type: z.string(),
  stream: z.string(),
  toxicity: z.number(),
  attributes: z.record(z.string(), z.number()),
});

/** A proxy; `listen` is the actual address, once the proxy was enabled. */
export const shownProxy = z.object({
  name: z.string(),
  listen: z.string(),
  upstream: z.string(),
  enabled: z.boolean(),
  toxics: z.array(shownToxic),
});

export const shownProxies = z.record(z.string(), shownProxy);
export const shownVersion = z.object({ version: z.string() });

export type ShownProxy = z.infer<typeof shownProxy>;
export type ShownProxies = ReadonlyMap<string, ShownProxy>;
export type ShownToxic = z.infer<typeof shownToxic>;

/** Parses a response. Throws if it does not have the expected shape. */
export function readShown<T>(schema: z.ZodType<T>, data: unknown, call: string): T {
  const read = schema.safeParse(data);
  if (read.success) return read.data;
  const why = z.prettifyError(read.error).replaceAll(/\s+/g, ' ');
  throw harnessError(`Toxiproxy's response to ${call} cannot be read: ${why}`);
}
