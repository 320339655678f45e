/** `node:net` on a simulated host. */
import net from 'node:net';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { listenOn } from './servers.ts';
import type { SocketOptions } from './socket-arguments.ts';
import { SimulatedSocket } from './socket.ts';

const passing =
  '_normalizeArgs BlockList SocketAddress isIP isIPv4 isIPv6 getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout';

export function netOf(host: NodeJsHost): object {
  /** A function, because older code calls it without `new`. */
  function Socket(this: unknown, options: SocketOptions = {}): object {
    const made = new.target ?? Socket;
    return Reflect.construct(SimulatedSocket, [host, options], made) as object;
  }
  Socket.prototype = SimulatedSocket.prototype;
  class Server extends net.Server {
    override listen(...given: readonly unknown[]): this {
      listenOn(host, this, given);
      return this;
    }

    /** HTTP servers are derived from the real class. */
    static override [Symbol.hasInstance](value: unknown): boolean {
      const base = this === Server || this === callableServer ? net.Server : this;
      return Object.prototype.isPrototypeOf.call(base.prototype, value as object);
    }
  }
  const callableServer = callable(Server);
  const connect = (...given: readonly unknown[]): SimulatedSocket => {
    const [options] = given;
    const isObject = typeof options === 'object' && options !== null;
    return new SimulatedSocket(host, isObject ? options : {}).connect(...given);
  };
  return {
    ...refusing(host, 'net', net, passing),
    Socket,
    Stream: Socket,
    Server: callableServer,
    createServer: (...given: readonly unknown[]) => Reflect.construct(Server, given) as unknown,
    connect,
    createConnection: connect,
    // Each host has one address.
    setDefaultAutoSelectFamily() {},
    setDefaultAutoSelectFamilyAttemptTimeout() {},
  };
}

/**
 * The class, which may also be called as a function like those of Node.js: `http.Server(app)`, or
 * `http.Agent.call(this)` in a constructor of the older style.
 */
export const callable = <T extends new (...given: never[]) => object>(made: T): T =>
  new Proxy(made, {
    apply: (target, self: unknown, given): unknown =>
      Object.prototype.isPrototypeOf.call(target.prototype, self as object)
        ? Reflect.apply(Object.getPrototypeOf(target) as () => void, self, given)
        : Reflect.construct(target, given),
  });
