/**
 * Leads the connections of user code to the nodes' advertised addresses (`directory.ts`) through
 * the clients' links. The host must get neither names nor routes, and most drivers have no option
 * for this. But all that are written in JavaScript end in `Socket#connect`, some after a
 * `dns.lookup` of their own, so both are wrapped.
 */
import { Socket, type TcpSocketConnectOpts } from 'node:net';
import { resolveNamesWith } from '../../../core/host/name-look-ups.ts';
import { currentErrorSink } from '../../../core/host/user-code.ts';
import type { Directory } from './directory.ts';

interface Redirection {
  readonly directory: Directory;
  readonly sockets: Set<Socket>;
}

const active = new Set<Redirection>();
let wrappers: Disposable | undefined;

/** Disposal closes the redirected connections, which a pool would offer to the next run. */
export function redirectUserCode(directory: Directory): Disposable {
  const redirection: Redirection = { directory, sockets: new Set() };
  if (active.size === 0) wrappers = installWrappers();
  active.add(redirection);
  return {
    [Symbol.dispose]() {
      active.delete(redirection);
      if (active.size === 0) wrappers?.[Symbol.dispose]();
      for (const socket of redirection.sockets) socket.destroy();
    },
  };
}

/**
 * Nothing is redirected while one process has two clusters: `fetch` pools connections by name, and
 * would send the requests of one run to the `n1` of the other.
 */
const current = (): Redirection | undefined =>
  active.size === 1 && currentErrorSink() !== undefined ? [...active][0] : undefined;

type Method = (...args: unknown[]) => unknown;

function installWrappers(): Disposable {
  const installed = new DisposableStack();
  installed.use(resolveNamesWith((name) => current()?.directory.resolve(name)));
  const plain = Reflect.get(Socket.prototype, 'connect') as Method;
  Reflect.set(Socket.prototype, 'connect', new Proxy(plain, { apply: connect }));
  installed.defer(() => void Reflect.set(Socket.prototype, 'connect', plain));
  return installed;
}

function connect(plain: Method, socket: Socket, args: unknown[]): unknown {
  const redirection = current();
  if (redirection === undefined) return plain.apply(socket, args);
  // `net.connect` passes its arguments as one array.
  const given = args.flat();
  const options = tcpOptionsIn(given);
  const target =
    options &&
    redirection.directory.route({ host: options.host || 'localhost', port: options.port });
  if (target === undefined) return plain.apply(socket, args);
  const onConnect = given.find((each) => typeof each === 'function');
  if (target instanceof Error) {
    // As a failed look-up, the error arrives after the caller has added its listeners.
    const fail: TcpSocketConnectOpts['lookup'] = (_name, _options, callback) =>
      void setImmediate(() => callback(target, []));
    return plain.call(socket, { ...options, host: 'node.invalid', lookup: fail }, onConnect);
  }
  redirection.sockets.add(socket);
  socket.once('close', () => redirection.sockets.delete(socket));
  return plain.call(socket, { ...options, ...target }, onConnect);
}

/** Undefined for a Unix socket, and for arguments that Node.js will reject. */
function tcpOptionsIn([first, second]: readonly unknown[]): TcpSocketConnectOpts | undefined {
  const options: { port?: unknown; host?: unknown; path?: unknown } =
    typeof first === 'object' && first !== null
      ? first
      : { port: first, host: typeof second === 'string' ? second : '' };
  const port = Number(options.port);
  const host = options.host ?? '';
  return port > 0 && typeof host === 'string' && !options.path
    ? { ...options, host, port }
    : undefined;
}
