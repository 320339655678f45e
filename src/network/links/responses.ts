/** Parses and validates the state that a Toxiproxy server returns. */
import { z } from 'zod';
import { harnessError } from '../../core/errors.ts';

export const toxicStateSchema = z.object({
  name: z.string(),
  type: z.string(),
  stream: z.string(),
  toxicity: z.number(),
  attributes: z.record(z.string(), z.number()),
});

/** A proxy; `listen` is the actual address, once the proxy was enabled. */
export const proxyStateSchema = z.object({
  name: z.string(),
  listen: z.string(),
  upstream: z.string(),
  enabled: z.boolean(),
  toxics: z.array(toxicStateSchema),
});

export const proxyStatesSchema = z.record(z.string(), proxyStateSchema);
export const toxiproxyVersionSchema = z.object({ version: z.string() });

export type ProxyState = z.infer<typeof proxyStateSchema>;
export type ProxyStates = ReadonlyMap<string, ProxyState>;
export type ToxicState = z.infer<typeof toxicStateSchema>;

/** Parses a response. Throws if it does not have the expected shape. */
export function parseToxiproxyResponse<T>(schema: z.ZodType<T>, data: unknown, call: string): T {
  const read = schema.safeParse(data);
  if (read.success) return read.data;
  const why = z.prettifyError(read.error).replaceAll(/\s+/g, ' ');
  throw harnessError(`Toxiproxy's response to ${call} cannot be read: ${why}`);
}
