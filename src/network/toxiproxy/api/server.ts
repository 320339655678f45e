/**
 * The HTTP server of the embedded Toxiproxy: routes requests to their handlers, and logs them.
 *
 * Calls that change something run one at a time. This module handles what all calls share: ids,
 * refusing browsers, the token, redirects to clean paths, 404 and 405.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { messageOf } from '../../../core/errors.ts';
import { createLocalServer } from '../../../core/host/http.ts';
import { ApiError } from '../errors.ts';
import type { Log } from '../log.ts';
import type { Mutex } from '../../links/mutex.ts';
import type { Proxies } from '../proxy/proxies.ts';
import { cleanPath, escapePath, splitTarget, unescapePath } from './path.ts';
import {
  emptyReply,
  apiErrorReply,
  malformedReply,
  type ApiReply,
  sendReply,
  textReply,
} from './reply.ts';
import { type Match, matchRoute, type ApiRoute } from './routes.ts';
import { tokenRefusal } from './token.ts';

export interface ApiParts {
  readonly proxies: Proxies;
  /** Delays a change until the previous one is done. */
  readonly mutex: Mutex;
  readonly log: Log;
  /** The bearer token that every call needs, unless it is blank. */
  readonly token: string;
}

/** The real server's time limits, and a size limit that it lacks. */
const requestMsMax = 15_000;
const keepAliveMs = 60_000;
const bodyBytesMax = 16 * 1024 * 1024;

/** A server that is not listening yet. */
export function createApiServer(parts: ApiParts): Server {
  let requests = 0;
  const server = createLocalServer((request, response) => void respond(request, response));
  server.requestTimeout = requestMsMax;
  server.headersTimeout = requestMsMax;
  server.keepAliveTimeout = keepAliveMs;
  return server;

  async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const reply = await route(request, response);
    if (reply === undefined) request.socket.end(malformedReply);
    else sendReply(response, reply);
  }

  /** Undefined if the path is malformed. */
  async function route(
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<ApiReply | undefined> {
    const { path: escaped, query } = splitTarget(request.url ?? '');
    const path = unescapePath(escaped);
    if (path === undefined) return undefined;
    const clean = cleanPath(path);
    if (clean !== path) return emptyReply(301, { Location: escapePath(clean) + query });
    const match = matchRoute(request.method ?? '', path);
    if (match === undefined) return textReply(404, '404 page not found');
    if (match.route === undefined) return emptyReply(405);
    return callHandler(match.route, match.variables, request, response);
  }

  async function callHandler(
    [name, handler]: ApiRoute,
    variables: Match['variables'],
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<ApiReply> {
    const startedMs = performance.now();
    // The same format as the real server's ids, which also encode time and machine.
    const requestId = (requests++).toString(32).padStart(20, '0');
    response.setHeader('X-Toxiproxy-Request-Id', requestId);
    const reply = await orRefusal(parts.log, async () => {
      if (isBrowser(request)) return textReply(403, 'User agent not allowed');
      const refusal = tokenRefusal(request, parts.token);
      if (refusal !== undefined) return refusal;
      const body = await bodyOf(request);
      const call = { proxies: parts.proxies, log: parts.log, variables, body };
      return request.method === 'GET' ? handler(call) : parts.mutex(() => handler(call));
    });
    parts.log('debug', '', {
      request_id: requestId,
      method: request.method ?? '',
      url: request.url ?? '',
      user_agent: request.headers['user-agent'] ?? '',
      status: reply.status,
      size: Buffer.byteLength(reply.body),
      duration: performance.now() - startedMs,
      handler: name,
    });
    return reply;
  }
}

/**
 * The real server's rule for browsers. `createLocalServer` has already refused requests with the
 * headers that a web page cannot hide.
 */
const isBrowser = (request: IncomingMessage): boolean =>
  request.headers['user-agent']?.startsWith('Mozilla/') === true;

/** An unexpected error fails only its own call, not the run. */
async function orRefusal(log: Log, work: () => Promise<ApiReply>): Promise<ApiReply> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof ApiError) return apiErrorReply(error);
    log('error', 'A call failed', { error: String(error) });
    return apiErrorReply(new ApiError(messageOf(error), 500));
  }
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > bodyBytesMax) throw new ApiError('request body too large', 413);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}
