/** Recognises the bodies of GraphQL and JSON-RPC, whose methods and statuses say little. */
import { fields } from '../../core/data/fields.ts';

/**
 * Whether a body is a GraphQL or JSON-RPC response with errors, or a batch that contains one. Both
 * protocols report failures with status 200. `request` is `POST /graphql`.
 */
export function reportsErrors(request: string, body: unknown): boolean {
  // An ordinary GET may list stored errors, or stored responses.
  if (request.startsWith('GET ') && !/graphql|rpc|[?&](query|extensions)=/i.test(request))
    return false;
  return [body].flat().some((each) => isGraphQlError(fields(each)) || isRpcError(fields(each)));
}

/** Whether a request's body is a GraphQL query, which is sent with POST but only reads. */
export function isGraphQlQuery(body: unknown): boolean {
  const { query } = fields(body);
  return typeof query === 'string' && /^\s*(query\b|\{)/.test(query) && !/\bmutation\b/.test(query);
}

type Fields = Readonly<Record<string, unknown>>;

const isGraphQlError = (body: Fields): boolean =>
  Array.isArray(body['errors']) &&
  body['errors'].some((error) => typeof fields(error)['message'] === 'string') &&
  Object.keys(body).every((name) => /^(data|errors|extensions)$/.test(name));

/** Version 1.0 has no `jsonrpc` member, but always has `result`, `error` and `id`. */
const isRpcError = (body: Fields): boolean =>
  Boolean(body['error']) &&
  ('jsonrpc' in body ||
    (body['result'] === null && 'id' in body && Object.keys(body).length === 3));
