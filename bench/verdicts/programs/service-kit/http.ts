/** A small HTTP server. A handler that throws gives a 500. */
import { createServer, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';

export interface ServiceRequest<Body> {
  /** The second segment of the path. */
  readonly id: string;
  readonly headers: IncomingMessage['headers'];
  /** Parsed if it is JSON, and otherwise a string. */
  readonly body: Body;
}

export interface ServiceResponse {
  readonly status: number;
  readonly type: string;
  readonly text: string;
}

type Handler = (request: ServiceRequest<never>) => Promise<ServiceResponse>;

/** By method and path, such as `PUT /notes/:id/lock`. */
export type Routes = Readonly<Record<string, Handler>>;

export const json = (status: number, body: object = {}): ServiceResponse => ({
  status,
  type: 'application/json',
  text: JSON.stringify(body),
});

export function serveRoutes(routes: Routes): void {
  createServer((request, response) => {
    void handle(request, routes).then(({ status, type, text }) =>
      response.writeHead(status, { 'content-type': type }).end(text),
    );
  }).listen(8080, process.env['HOST']);
}

export const logError = (error: unknown): void => console.error(String(error));

async function handle(request: IncomingMessage, routes: Routes): Promise<ServiceResponse> {
  const { method, url = '', headers } = request;
  const segments = url.split('/');
  const id = segments[2] ?? '';
  const handler = routes[`${method} ${id === '' ? url : segments.with(2, ':id').join('/')}`];
  if (handler === undefined) return json(404);
  try {
    const bytes = await buffer(request);
    const text = String(headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes);
    const body: unknown = headers['content-type']?.includes('json') ? JSON.parse(text) : text;
    return await handler({ id, headers, body: body as never });
  } catch (error) {
    logError(error);
    return json(500);
  }
}
