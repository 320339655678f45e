/**
 * Adapts a response to a replay of its action (see `http-action.ts`). The replay may get new ids
 * from a library, or run at another clock, while the service echoes the captured request. Without a
 * translation, `if (order.reference !== uuid) return fail(…)` would look like a refusal.
 */
import type { EncodedRequest } from '../http-request.ts';
import type { ReceivedResponse } from './execution.ts';

/** A word that may be a generated value. Shorter words could occur in a response by chance. */
const token = /\w[\w.:-]{5,}/g;

export const requestAsString = ({ method, path, headers, bytes }: EncodedRequest): string =>
  [method, path, Buffer.from(bytes ?? []).toString('latin1'), ...Object.values(headers)].join(' ');

/** Shorter words may be random amounts, from which an action could compute what it expects. */
const generatedId = /(?<![\w-])(?=[\w-]*[a-z])[\w-]{16,}/gi;

/** Whether two requests differ at most in generated ids, which `translateEchoes` accounts for. */
export const isSameRequest = (a: string, b: string): boolean =>
  a === b || a.replaceAll(generatedId, '') === b.replaceAll(generatedId, '');

/**
 * Replaces the words of the captured requests with those of the replayed ones, wherever they occur
 * in the response. Both lists have one string for each request.
 */
export function translateEchoes(
  received: ReceivedResponse,
  captured: string[],
  replayed: string[],
): ReceivedResponse {
  const replacements = new Map<string, string>();
  for (const [index, text] of captured.entries()) {
    if (text === replayed[index]) continue;
    const from = text.match(token) ?? [];
    const to = replayed[index]!.match(token) ?? [];
    if (from.length === to.length)
      for (const [position, word] of from.entries()) replacements.set(word, to[position]!);
  }
  if (replacements.size === 0 || received.response instanceof Error) return received;
  const replace = (text: string) =>
    text.replaceAll(token, (word) => replacements.get(word) ?? word);
  const response: unknown = JSON.parse(JSON.stringify(received.response), (_, value: unknown) => {
    if (typeof value === 'number') return Number(replace(String(value)));
    return typeof value === 'string' ? replace(value) : value;
  });
  return { ...received, response: response as ReceivedResponse['response'] };
}
