/**
 * Reads what a field or a path is about. The id 3 may be that of an order, a user and a product at
 * once, and only the words around it separate them.
 */
import { nounStem, singularOf } from '../../core/text/inflection.ts';

const fillers = new Set(['api', 'ids', 'pk', 'id', 'number', 'index', 'data', 'json', 'value']);

/** `id`, `orderId`, `user_ids[]`, `issue[category_id]`. */
export const isIdName = (name: string): boolean =>
  /(?:^|[^a-z])(?:ids?|pk|number|index|iid)[[\]]*$|[a-z](?:Ids?|IDs?)[[\]]*$/.test(name) ||
  /^IDs?$|^Id$/.test(name);

/** The stem of the last meaningful word: `/api/categories` and `categoryId` give `category`. */
export const nounOf = (text: string): string => nounStem(lastWordOf(text));

/** The same word in the singular, as a traffic script stores it. */
export const singularNounOf = (text: string): string => singularOf(lastWordOf(text));

function lastWordOf(text: string): string {
  const words = text
    .replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .split(/[^a-z]+/);
  return words.findLast((each) => each.length > 2 && !fillers.has(each)) ?? '';
}

/** Whether a field or header carries a login or a token against forged requests. */
export const isCredentialName = (name: string): boolean =>
  /auth|cookie|token|csrf|xsrf|nonce|sess|api.?key/i.test(name) && !/author(?!i[sz]a)/i.test(name);
