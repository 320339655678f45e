/** The servers' side of their client protocol: a POST has a JSON request, a GET asks for status. */
import { createServer, type Server } from 'node:http';
import { json } from 'node:stream/consumers';

export type Reply = (status: number, body: unknown) => void;

export type Handler<Request> = (request: Request, reply: Reply) => void;

export function serve<Request>(
  handle: Handler<Request>,
  status: (path: string) => object = () => ({}),
  port = 8080,
): Server {
  return createServer((request, response) => {
    const reply: Reply = (code, body) => void response.writeHead(code).end(JSON.stringify(body));
    if (request.method !== 'POST') return reply(200, status(request.url!));
    json(request).then(
      (body) => handle(body as Request, reply),
      () => response.destroy(),
    );
  }).listen(port, process.env['HOST']);
}
