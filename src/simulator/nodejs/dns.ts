/** `node:dns` on a simulated host: it knows the members of the cluster, by their IPv4 addresses. */
import dns from 'node:dns';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { systemError, withoutTrace } from './system-error.ts';

type Callback = (error: Error | null, address?: unknown, family?: number) => void;
type Ask = (name: string, options?: never) => Promise<unknown>;

/** `resolve4`, `resolveSrv` and the others. */
const queries = Object.keys(dns.promises).filter((name) => /^(resolve.|reverse$)/.test(name));

export function dnsOf(host: NodeJsHost): object {
  const asks = asksOf(host);
  const { lookup, ...resolving } = asks;
  const withCallbacks = (all: Readonly<Record<string, Ask>>): object =>
    Object.fromEntries(Object.entries(all).map(([name, ask]) => [name, withCallback(ask)]));
  let order = 'verbatim';
  const settings = {
    ...serverList(),
    getDefaultResultOrder: () => order,
    setDefaultResultOrder: (given: string) => void (order = given),
  };
  const promises = {
    ...refusing(host, 'dns.promises', dns.promises),
    ...settings,
    ...asks,
    Resolver: resolverWith(resolving),
  };
  return {
    ...refusing(host, 'dns', dns),
    ...settings,
    ...withCallbacks({ lookup: lookup!, ...resolving }),
    Resolver: resolverWith(withCallbacks(resolving)),
    promises,
  };
}

function asksOf({ network, rules }: NodeJsHost): Readonly<Record<string, Ask>> {
  const addressOf = (name: string, syscall: string): string => {
    if (isIP(name) !== 0) return name;
    if (name === 'localhost' && rules.tcpSemantics) return '127.0.0.1';
    const found = network.resolve(name);
    if (found === undefined) throw dnsError('ENOTFOUND', syscall, name);
    return network.addressOf(found);
  };
  const resolve4 = async (name: string, options?: { ttl?: boolean }): Promise<unknown> => {
    const address = addressOf(name, 'queryA');
    return [options?.ttl === true ? { address, ttl: 60 } : address];
  };
  const nothing = (syscall: string) => async (name: string) => {
    addressOf(name, syscall);
    throw dnsError('ENODATA', syscall, name);
  };
  return {
    ...Object.fromEntries(queries.map((name) => [name, nothing(name.replace('resolve', 'query'))])),
    resolve4,
    resolve: (name, type = 'A' as never) => (type === 'A' ? resolve4 : nothing('query'))(name),
    async lookup(name, options?: { all?: boolean }) {
      const address = addressOf(name, 'getaddrinfo');
      const found = { address, family: isIP(address) };
      return options?.all === true ? [found] : found;
    },
  };
}

const dnsError = (code: string, syscall: string, hostname: string): Error =>
  Object.assign(
    withoutTrace(() => new Error(`${syscall} ${code} ${hostname}`)),
    { errno: systemError('ENOENT', syscall).errno, code, syscall, hostname },
  );

function withCallback(ask: Ask): object {
  const call = (name: string, ...given: readonly unknown[]): void => {
    const callback = given.at(-1) as Callback;
    ask(name, (given.length > 1 ? given[0] : undefined) as never).then(
      (found) => {
        const { address, family } = found as { address?: string; family?: number };
        process.nextTick(callback, null, address ?? found, family);
      },
      (error: unknown) => process.nextTick(callback, error),
    );
  };
  return Object.assign(call, { [promisify.custom]: ask });
}

/** The servers are kept, and never asked. */
function serverList(): object {
  let servers: readonly string[] = ['127.0.0.11'];
  return {
    getServers: () => [...servers],
    setServers: (given: readonly string[]) => void (servers = [...given]),
  };
}

function resolverWith(methods: object): object {
  function Resolver(this: object): void {
    Object.assign(this, serverList());
  }
  Object.assign(Resolver.prototype as object, methods, { cancel() {}, setLocalAddress() {} });
  return Resolver;
}
