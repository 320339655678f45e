/** Tells what a response says about its request from what it says about an object. */
import type { CallReceipt } from '../../src/core/model/intent.ts';

/** Whether a field identifies the exchange itself, and so differs in every response. */
export const isRequestIdField = (name: string): boolean =>
  /^(x[-_]?)?(req(uest)?|trace|span|correlation|debug)[-_]?(uu)?id$/i.test(name);

const idFields = /"([\w-]{0,64}id)"\s*:\s*("[\w-]+|\d+)/gi;

const objectIdsIn = (result: string): string =>
  [...result.matchAll(idFields)]
    .filter(([, name]) => !isRequestIdField(name!))
    .map(([field]) => field)
    .join();

/** A response without its ids, numbers and times. */
const wordingOf = (result: string): string =>
  result
    .replaceAll(idFields, '$1')
    .replaceAll(/[\w.:+-]+/g, (word) => (/\d/.test(word) ? '_' : word));

/**
 * Whether the responses to a repeated call name more objects than usual. They then differ in an id
 * and in no word. One with other words may say "duplicate".
 */
export const nameNewObjects = (results: readonly string[], usualCount = 1): boolean =>
  new Set(results.map(objectIdsIn)).size > usualCount && new Set(results.map(wordingOf)).size === 1;

/** The statuses Created and Accepted, which a POST that merely asks a question does not get. */
export const reportsCreation = (result: string): boolean => /^20[12]\b/.test(result);

/** Whether the response has an `id` that does not come from the request. */
export function hasNewId(result: string, request: string): boolean {
  const id = /"id"\s*:\s*"?([\w-]+)/.exec(result)?.[1];
  return id !== undefined && !request.split(/[^\w-]+/).includes(id);
}

/**
 * What the responses to a repeated call show about the repetition. Undefined if the receiver has
 * recognised it: they name the same object, or one has other words.
 */
export function receiptOfRepetition(
  results: readonly string[],
  usualCount = 1,
): CallReceipt | undefined {
  if (nameNewObjects(results, usualCount)) return 'acted';
  if (results.some(objectIdsIn) || new Set(results.map(wordingOf)).size > 1) return undefined;
  return results.every((result) => result.startsWith('201')) ? 'acted' : 'unclear';
}
