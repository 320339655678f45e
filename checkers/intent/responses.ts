/** Tells what a response says about its request from what it says about an object. */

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
