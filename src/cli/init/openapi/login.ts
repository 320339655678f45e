/** Generates a workload's `login` from the operation that exchanges a password for a session. */
import { accessor, RawCode, quotedSource } from '../typescript.ts';
import { actionOf } from './action.ts';
import type { ApiDocument } from './document.ts';
import { fieldIn } from './links.ts';
import type { ApiOperation } from './operations.ts';
import { flattenSchema } from './schema.ts';
import { type Credential, credentialPlaceholder } from './security.ts';

export interface GeneratedLogin {
  /** The body of the function. */
  readonly lines: readonly string[];
  /** The credential that the login obtains, if the OpenAPI file declares one. */
  readonly credential: Credential | undefined;
  readonly usesUuid: boolean;
}

const loginPath =
  /\b(log[-_]?in|sign[-_]?in|sessions?|(access[-_])?tokens?|auth|authenticate)(_\w+)?\/?$/i;
const isPassword = /^pass(word|wd)?$/i;
const isUser = /^(e-?mail|user(_?name)?|login|identifier)$/i;
const tokenNames = 'access_token accessToken token access jwt id_token auth_token key'.split(' ');

/**
 * Returns undefined if the API has no login operation, or if its actions need credentials that a
 * login does not supply, such as an API key.
 */
export function loginOf(
  document: ApiDocument,
  operations: readonly ApiOperation[],
  credentials: readonly Credential[],
): GeneratedLogin | undefined {
  // Looks at the body's fields, and one level deeper.
  const hasPassword = (schema: unknown, depth = 0): boolean =>
    [...flattenSchema(document, schema).properties].some(
      ([name, inner]) => isPassword.test(name) || (depth === 0 && hasPassword(inner, 1)),
    );
  const operation = operations.find(
    ({ method, path, body }) =>
      method === 'post' &&
      loginPath.test(path) &&
      body?.kind !== 'other' &&
      hasPassword(body?.schema),
  );
  // The credential that a login can obtain: a bearer token, a cookie or another token.
  const credential = credentials.find(
    ({ name, value }) => /^(authorization|cookie)$|token/.test(name) && !value.startsWith('Basic'),
  );
  if (operation === undefined || (credentials.length > 0 && credential?.location !== 'header'))
    return undefined;
  const { call, variables, usesUuid } = actionOf(document, operation, [], new Map(), (name) =>
    isPassword.test(name) || isUser.test(name)
      ? new RawCode(quotedSource(credentialPlaceholder))
      : undefined,
  );
  const token = fieldIn(document, operation, tokenNames);
  // A login has no `key` or `id`, so it defines those that its request uses.
  const constants = variables.map((name) => `const ${name} = 1;`);
  // The HTTP client keeps cookies by itself, so a cookie session needs no further code.
  const usesCookie = credential ? credential.name === 'cookie' : token === undefined;
  if (usesCookie) return { lines: [...constants, `await ${call};`], credential, usesUuid };
  const name = credential?.name ?? 'authorization';
  const tokenExpression = accessor('session', token ?? ['token']);
  const lines = [
    ...constants,
    `const session = await ${call};`,
    ...(token ? [] : ['// FILL IN: where the response has the token.']),
    `http.headers[${quotedSource(name)}] = ${name === 'authorization' ? `\`Bearer \${${tokenExpression}}\`` : tokenExpression};`,
  ];
  return { lines, credential, usesUuid };
}
