/** `node:net` on a simulated host. */
import net from 'node:net';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { listenOn } from './servers.ts';
import type { SocketOptions } from './socket-arguments.ts';
import { SimulatedSocket } from './socket.ts';

/** Exports that programs get unchanged. */
const passedThrough =
  '_normalizeArgs BlockList SocketAddress isIP isIPv4 isIPv6 getDefaultAutoSelectFamily getDefaultAutoSelectFamilyAttemptTimeout';

export function netOf(host: NodeJsHost): object {
  /** A function, because older code calls it without `new`. */
  function Socket(this: unknown, options: SocketOptions = {}): object {
    const newTarget = new.target ?? Socket;
    return Reflect.construct(SimulatedSocket, [host, options], newTarget) as object;
  }
  Socket.prototype = SimulatedSocket.prototype;
  class Server extends net.Server {
    override listen(...args: readonly unknown[]): this {
      listenOn(host, this, args);
      return this;
    }

    /** HTTP servers derive from the real class, and must count as instances of this one too. */
    static override [Symbol.hasInstance](value: unknown): boolean {
      const base = this === Server || this === callableServer ? net.Server : this;
      return Object.prototype.isPrototypeOf.call(base.prototype, value as object);
    }
  }
  const callableServer = callable(Server);
  const connect = (...args: readonly unknown[]): SimulatedSocket => {
    const [options] = args;
    const isObject = typeof options === 'object' && options !== null;
    return new SimulatedSocket(host, isObject ? options : {}).connect(...args);
  };
  return {
    // Functions that are neither replaced below nor passed through end the run as not simulated.
    ...refusing(host, 'net', net, passedThrough),
    Socket,
    Stream: Socket,
    Server: callableServer,
    createServer: (...args: readonly unknown[]) => Reflect.construct(Server, args) as unknown,
    connect,
    createConnection: connect,
    // These do nothing, because each host has one address and so no family to choose.
    setDefaultAutoSelectFamily() {},
    setDefaultAutoSelectFamilyAttemptTimeout() {},
  };
}

/**
 * Makes a class callable as a function, like Node's own: `http.Server(app)`, or
 * `http.Agent.call(this)` in an ES5-style constructor.
 */
export const callable = <T extends new (...args: never[]) => object>(Class: T): T =>
  new Proxy(Class, {
    apply: (target, self: unknown, args): unknown =>
      Object.prototype.isPrototypeOf.call(target.prototype, self as object)
        ? Reflect.apply(Object.getPrototypeOf(target) as () => void, self, args)
        : Reflect.construct(target, args),
  });
