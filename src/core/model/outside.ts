/** Addresses outside the cluster that a system's definition allows its nodes to use. */
import type { Address } from '../seams/node.ts';

/** A TCP address, or the path of a Unix socket or of its folder. */
export type OutsideAddress = Address | { readonly path: string };

/** Reads `db.test:5432`, `[::1]:6379` or `/run/postgresql`; undefined for anything else. */
export function parseOutside(text: string): OutsideAddress | undefined {
  if (text.startsWith('/')) return { path: text };
  const [, ipv6, name, digits] = /^(?:\[([\da-f:.]+)\]|(\w[\w.-]*)):(\d+)$/i.exec(text) ?? [];
  const host = ipv6 ?? name;
  const port = Number(digits);
  if (host === undefined || port < 1 || port > 65_535) return undefined;
  return { host: host.toLowerCase(), port };
}

/** The inverse of `parseOutside`. */
export function formatOutside(address: OutsideAddress): string {
  if ('path' in address) return address.path;
  return `${address.host.includes(':') ? `[${address.host}]` : address.host}:${address.port}`;
}

/** The paths of the Unix sockets among the addresses. */
export const outsideSockets = (addresses: readonly OutsideAddress[] = []): string[] =>
  addresses.flatMap((address) => ('path' in address ? address.path : []));
