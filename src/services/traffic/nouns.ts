/**
 * Reads what a field or a path is about. The id 3 may be that of an order, a user and a product at
 * once, and only the words around it separate them.
 */

const fillers = new Set(['api', 'ids', 'pk', 'id', 'number', 'index', 'data', 'json', 'value']);

/** `id`, `orderId`, `user_ids[]`, `issue[category_id]`. */
export const isIdName = (name: string): boolean =>
  /(?:^|[^a-z])(?:ids?|pk|number|index|iid)[[\]]*$|[a-z](?:Ids?|IDs?)[[\]]*$/.test(name) ||
  /^IDs?$|^Id$/.test(name);

/**
 * The last meaningful word, in the singular: `/api/categories` and `categoryId` give `category`.
 */
export function nounOf(text: string): string {
  const words = text
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .split(/[^a-z]+/);
  const word = words.findLast((each) => each.length > 2 && !fillers.has(each)) ?? '';
  return word.replace(/ies$/, 'y').replace(/(?<=ss|us|x|ch)es$|(?<!s|u)s$/, '');
}

/** Whether a field or header carries a login or a token against forged requests. */
export const isCredentialName = (name: string): boolean =>
  /auth|cookie|token|csrf|xsrf|nonce|sess|api.?key/i.test(name) && !/author(?!i[sz]a)/i.test(name);
