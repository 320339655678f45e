/**
 * Node's HTTP at half the start-up time: an `import` of `node:http` also loads Node's WebSocket
 * client, which takes longer than Node itself takes to start.
 */
import type * as http from 'node:http';
import type { Duplex } from 'node:stream';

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

/**
 * A server that the user's browser may use, but only from pages of this machine. `onRefusal` is
 * called for each request that gets a 403.
 */
export function createBrowsableServer(
  options: http.ServerOptions,
  listeners: {
    readonly onRequest: http.RequestListener;
    readonly onUpgrade: (request: http.IncomingMessage, socket: Duplex, head: Buffer) => void;
    readonly onRefusal: () => void;
  },
): http.Server {
  const server = createServer(options, (request, response) => {
    if (!isFromOtherSite(request)) return listeners.onRequest(request, response);
    listeners.onRefusal();
    response.writeHead(403, { 'Content-Type': 'text/plain; charset=utf-8' });
    response.end('dsp refuses requests from other sites and for other host names\n');
  });
  return server.on('upgrade', (request, socket, head) => {
    if (!isFromOtherSite(request)) return listeners.onUpgrade(request, socket, head);
    listeners.onRefusal();
    socket.on('error', () => {}).end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\n\r\n');
  });
}

function isFromOtherSite({ headers }: http.IncomingMessage): boolean {
  const isLocal = (url: string): boolean => isLoopbackName(URL.parse(url)?.hostname ?? '');
  if (headers.host !== undefined && !isLocal(`http://${headers.host}`)) return true;
  const site = headers['sec-fetch-site'];
  if (site === 'cross-site') return !isLocal(headers.origin ?? headers.referer ?? '');
  // A browser's WebSocket may lack `Sec-Fetch-Site`. A test of CORS sends any `Origin`, and a page
  // cannot change its `User-Agent` without a preflight, which is refused.
  const isBrowser = headers['user-agent']?.startsWith('Mozilla/') === true;
  return (
    site === undefined && isBrowser && headers.origin !== undefined && !isLocal(headers.origin)
  );
}

/** For the `hostname` of a URL. Browsers resolve all names below `localhost` to loopback. */
export const isLoopbackName = (hostname: string): boolean =>
  /^((.+\.)?localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Any port is accepted: a tunnel or a container may have published this one as another. */
function isOwnHost(host: string, localAddress: string | undefined): boolean {
  const name = URL.parse(`http://${host}`)?.hostname.replace(/^\[(.*)\]$/, '$1') ?? '';
  return (
    ['localhost', '::1', localAddress?.replace('::ffff:', '')].includes(name) ||
    /^127(\.\d+){3}$/.test(name)
  );
}
