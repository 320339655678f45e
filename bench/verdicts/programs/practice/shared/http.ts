// A minimal JSON router. An unexpected error becomes a 500, which promises nothing to the client.

import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type ServerResponse,
} from 'node:http';
import { text } from 'node:stream/consumers';

export interface RouteContext {
  readonly param: (name: string) => string;
  readonly headers: IncomingHttpHeaders;
  readonly body: Record<string, unknown>;
}

/** Handlers by method and path, such as `POST /orders/:order`. */
export type Routes = Record<string, (context: RouteContext) => Promise<unknown>>;

/** A handler returns this for a status other than 200. */
export class Reply {
  readonly status: number;
  readonly body: unknown;

  constructor(status: number, body: unknown) {
    this.status = status;
    this.body = body;
  }
}

export class HttpError extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

export function serve(port: number, routes: Routes): void {
  const respond = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { status, body } = await dispatch(routes, request).catch(errorReply);
    response.writeHead(status, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body));
  };
  createServer((request, response) => void respond(request, response)).listen(port);
}

async function dispatch(routes: Routes, request: IncomingMessage): Promise<Reply> {
  for (const [route, handler] of Object.entries(routes)) {
    const pattern = new RegExp(`^${route.replaceAll(/:(\w+)/g, '(?<$1>[^/]+)')}$`);
    const match = pattern.exec(`${request.method} ${request.url}`);
    if (!match) continue;
    const result = await handler({
      param: (name) => decodeURIComponent(match.groups?.[name] ?? ''),
      headers: request.headers,
      body: JSON.parse((await text(request)) || '{}'),
    });
    return result instanceof Reply ? result : new Reply(200, result);
  }
  throw new HttpError(404, 'no such route');
}

function errorReply(error: unknown): Reply {
  if (error instanceof HttpError) return new Reply(error.status, { error: error.message });
  console.error(`request failed: ${String(error)}`);
  return new Reply(500, { error: 'internal error' });
}
