/** The proxies of a server, by name. Changes must not overlap: see `mutex.ts`. */
import type { Random } from '../../../core/random.ts';
import { ApiError } from '../errors.ts';
import type { Log } from '../log.ts';
import { createProxy, type Proxy, type EmbeddedProxySpec } from './proxy.ts';

export interface ProxyRequest extends EmbeddedProxySpec {
  readonly enabled: boolean;
}

export interface Proxies {
  /** Throws an ApiError if it does not exist. */
  get(name: string): Proxy;
  /** All proxies, sorted by the bytes of their names. */
  all(): Proxy[];
  /** Throws an ApiError if the name is taken, or if the proxy cannot listen. */
  add(request: ProxyRequest): Promise<Proxy>;
  /** Keeps an existing proxy with the same addresses; replaces any other with that name. */
  addOrReplace(request: ProxyRequest): Promise<Proxy>;
  remove(name: string): Promise<void>;
  /** Stops and removes all. */
  clear(): Promise<void>;
}

export function createProxies(random: Random, log: Log): Proxies {
  const byName = new Map<string, Proxy>();

  function get(name: string): Proxy {
    const proxy = byName.get(name);
    if (proxy === undefined) throw new ApiError('proxy not found', 404);
    return proxy;
  }

  async function put({ enabled, ...spec }: ProxyRequest): Promise<Proxy> {
    const proxy = createProxy(spec, random.fork(spec.name), log);
    if (enabled) await proxy.start();
    byName.set(spec.name, proxy);
    return proxy;
  }

  return {
    get,
    all: () => [...byName.values()].toSorted((a, b) => compareBytes(a.spec.name, b.spec.name)),
    async add(request) {
      if (byName.has(request.name)) throw new ApiError('proxy already exists', 409);
      return put(request);
    },
    async addOrReplace(request) {
      const existing = byName.get(request.name);
      if (existing !== undefined) {
        if (!(await existing.differs(request))) return existing;
        await existing.stop();
      }
      return put(request);
    },
    async remove(name) {
      await get(name).stop();
      byName.delete(name);
    },
    async clear() {
      await Promise.all([...byName.values()].map((proxy) => proxy.stop()));
      byName.clear();
    },
  };
}

const compareBytes = (a: string, b: string): number =>
  Buffer.compare(Buffer.from(a), Buffer.from(b));
