/**
 * Node's HTTP at half the start-up time: an `import` of `node:http` also loads Node's WebSocket
 * client, which takes longer than Node itself takes to start.
 */
import type * as http from 'node:http';

const { Agent, createServer, request } = process.getBuiltinModule('node:http');
export { Agent, request };
export type Agent = http.Agent;

/**
 * A server for programs on this machine. Requests that a web page may have sent get a 403 and never
 * reach `handler`: otherwise any page open in a browser here could drive the server.
 */
export const createLocalServer = (handler: http.RequestListener): http.Server =>
  createServer((request, response) => {
    const reason = rejectionReason(request);
    if (reason === undefined) return handler(request, response);
    response.writeHead(403, { 'Content-Type': 'text/plain; charset=utf-8' }).end(`${reason}\n`);
  });

/**
 * Why the request may come from a web page, or undefined. With DNS rebinding the browser takes the
 * page and this server for the same origin and sends no `Origin`, but `Host` still has the page's
 * domain. `Sec-Fetch-Mode` proves nothing: Node's `fetch` sends it too.
 */
function rejectionReason({ headers, socket }: http.IncomingMessage): string | undefined {
  if (headers.origin !== undefined || headers['sec-fetch-site'] !== undefined)
    return 'requests of web pages are not allowed';
  if (headers.host === undefined || isOwnHost(headers.host, socket.localAddress)) return undefined;
  return 'this host name is not allowed: use localhost or the address';
}

/** Any port is accepted: a tunnel or a container may have published this one as another. */
function isOwnHost(host: string, localAddress: string | undefined): boolean {
  const name = URL.parse(`http://${host}`)?.hostname.replace(/^\[(.*)\]$/, '$1') ?? '';
  return (
    ['localhost', '::1', localAddress?.replace('::ffff:', '')].includes(name) ||
    /^127(\.\d+){3}$/.test(name)
  );
}
