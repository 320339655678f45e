/**
 * A replayed action makes new UUIDs and timestamps, while the service responds to the captured
 * ones. Without a translation, `if (order.reference !== uuid) return fail(…)` would be a refusal.
 */
import type { EncodedRequest } from '../http-request.ts';
import type { Received } from './execution.ts';

/** Shorter ones may occur in a response by chance. */
const token = /\w[\w.:-]{5,}/g;

export const textOf = ({ method, path, headers, bytes }: EncodedRequest): string =>
  [method, path, Buffer.from(bytes ?? []).toString('latin1'), ...Object.values(headers)].join(' ');

/** The response as it would be to the replayed requests. Both lists come from `textOf`. */
export function translated(received: Received, captured: string[], replayed: string[]): Received {
  const replacements = new Map<string, string>();
  for (const [index, text] of captured.entries()) {
    if (text === replayed[index]) continue;
    const from = text.match(token) ?? [];
    const to = replayed[index]!.match(token) ?? [];
    if (from.length === to.length)
      for (const [at, word] of from.entries()) replacements.set(word, to[at]!);
  }
  if (replacements.size === 0 || received.response instanceof Error) return received;
  const replace = (text: string) =>
    text.replaceAll(token, (word) => replacements.get(word) ?? word);
  const response: unknown = JSON.parse(JSON.stringify(received.response), (_, value: unknown) => {
    if (typeof value === 'number') return Number(replace(String(value)));
    return typeof value === 'string' ? replace(value) : value;
  });
  return { ...received, response: response as Received['response'] };
}
