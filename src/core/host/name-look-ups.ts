/**
 * Lets a run resolve the names of its nodes for code that calls `dns.lookup`. Drivers such as
 * ioredis keep the function that they find when they are loaded. So it is wrapped before a
 * configuration is imported, and stays wrapped. Without a resolver, the wrapper changes nothing.
 */
import dns, { type LookupAddress, type LookupOptions } from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';

/** Returns an IPv4 address, or undefined for the usual look-up. */
type Resolver = (name: string) => string | undefined;

let resolver: Resolver | undefined;
let isWrapped = false;

/** Until disposal, `resolve` is tried first for every name. */
export function resolveNamesWith(resolve: Resolver): Disposable {
  wrapNameLookUps();
  resolver = resolve;
  return { [Symbol.dispose]: () => void (resolver = undefined) };
}

export function wrapNameLookUps(): void {
  if (isWrapped) return;
  isWrapped = true;
  // A proxy keeps the property by which `promisify` knows the results of `lookup`.
  dns.lookup = new Proxy(dns.lookup, {
    apply(plain, self, args: unknown[]): unknown {
      const found = resolved(args);
      const callback = args.at(-1);
      if (found === undefined || typeof callback !== 'function')
        return Reflect.apply(plain, self, args);
      const results = Array.isArray(found) ? [found] : [found.address, found.family];
      process.nextTick(callback, null, ...results);
      return {};
    },
  });
  dns.promises.lookup = new Proxy(dns.promises.lookup, {
    apply(plain, self, args: unknown[]): unknown {
      const found = resolved(args);
      return found === undefined ? Reflect.apply(plain, self, args) : Promise.resolve(found);
    },
  });
  syncBuiltinESMExports();
}

function resolved([name, options]: unknown[]): LookupAddress | LookupAddress[] | undefined {
  const address = typeof name === 'string' ? resolver?.(name) : undefined;
  if (address === undefined) return undefined;
  const found = { address, family: 4 };
  return (options as LookupOptions | undefined)?.all === true ? [found] : found;
}
