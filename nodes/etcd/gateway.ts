/** Makes one call to etcd's JSON gateway. */
import { messageOf } from '../../src/core/errors.ts';
import { SessionError } from '../../src/core/model/error-registry.ts';
import type { HttpTextResponse, HttpConnection } from '../sdk/host/http-connection.ts';
import { etcdErrorOf } from './errors.ts';

/**
 * A JSON object of the gateway. 64-bit numbers are strings, and fields that are zero, false or
 * empty are omitted.
 */
export type GatewayJson = Readonly<Record<string, unknown>>;

/** Resolves with the gateway's response; rejects with a SessionError. */
export async function callGateway(
  connection: HttpConnection,
  path: string,
  body: GatewayJson,
  signal: AbortSignal,
): Promise<GatewayJson> {
  const response = await connection.ask({ method: 'POST', path: `/v3/${path}`, body }, signal);
  const fields = fieldsOf(response);
  if (response.status !== 200) throw errorOf(response, fields);
  // Without a header, the response comes from another server.
  const isFromEtcd = withoutHeader.has(path) || isGatewayJson(fields?.['header']);
  if (fields === undefined || !isFromEtcd) throw badResponse(response);
  return fields;
}

export type EtcdLogin = { readonly name: string; readonly password: string };

/** Gets a token for the connection's further requests, unless the cluster needs none. */
export async function logIn(
  connection: HttpConnection,
  login: EtcdLogin,
  signal: AbortSignal,
): Promise<void> {
  const response = callGateway(connection, 'auth/authenticate', login, signal);
  connection.authorization = await tokenFrom(response);
}

/** The token in the response to a login. Undefined if the cluster needs none. */
export async function tokenFrom(response: Promise<GatewayJson>): Promise<string | undefined> {
  try {
    return String((await response)['token']);
  } catch (error) {
    if (messageOf(error).includes('authentication is not enabled')) return undefined;
    throw error;
  }
}

/** The calls whose response may be an empty object. */
const withoutHeader = new Set(['maintenance/defragment', 'maintenance/transfer-leadership']);

/** Whether it is a JSON object. */
export const isGatewayJson = (value: unknown): value is GatewayJson =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** etcd 3.4 and 3.5 send `error` and `message`, later versions only `message`. */
function errorOf(response: HttpTextResponse, fields: GatewayJson | undefined): SessionError {
  const description = fields?.['message'] ?? fields?.['error'];
  if (typeof description !== 'string')
    return new SessionError('node-failed', `status ${response.status}: ${excerpt(response)}`);
  return etcdErrorOf(description);
}

export function fieldsOf({ text }: HttpTextResponse): GatewayJson | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isGatewayJson(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

const badResponse = (response: HttpTextResponse): SessionError =>
  new SessionError('bad-answer', `the node responded with ${excerpt(response)}`);

const excerpt = ({ text }: HttpTextResponse): string => JSON.stringify(text.slice(0, 200));
