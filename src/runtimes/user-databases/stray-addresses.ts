/**
 * Finds stray addresses in variables. A stray address belongs to a database or broker that is
 * neither a role of the system nor listed in its `outside`.
 */
import { dirname } from 'node:path';
import type { Variables } from '../../core/host/confinement.ts';
import { type DatabaseAddress, databaseAddresses } from '../../wire/database-addresses.ts';
import { formatOutside, type OutsideAddress } from '../../core/model/outside.ts';
import { realPath } from '../../core/host/paths.ts';
import { hostNamesOf } from '../../core/model/roles.ts';
import type { ClusterSpec } from '../../core/seams/runtime.ts';
import type { VariableSource } from './env-files.ts';

export type Guarded = Pick<ClusterSpec, 'system' | 'topology'>;

export interface StrayAddress extends DatabaseAddress {
  /** Empty for an argument of a command. */
  readonly variable: string;
  /** May contain a password, so it is never shown. */
  readonly value: string;
  readonly source: string;
}

/**
 * `others` are further variables that may complete an address, such as a separate port. `meansRole`
 * is false for a role's name that leads to another server.
 */
export function strayAddresses(
  spec: Guarded,
  { name: source, variables }: VariableSource,
  others: Variables = {},
  meansRole: (name: string) => boolean = () => true,
): StrayAddress[] {
  const all = { ...variables, ...others };
  const names = new Set(
    spec.topology.nodes.flatMap((node) => hostNamesOf(spec, node)).map((n) => n.toLowerCase()),
  );
  // A name below `invalid` never resolves (RFC 6761), and so serves to disable a setting.
  const isSafe = (host: string): boolean =>
    (names.has(host) && meansRole(host)) || host.endsWith('.invalid');
  return Object.entries(variables).flatMap(([variable, value = '']) =>
    databaseAddresses(variable, value, all)
      .filter(({ address }) => !('host' in address && isSafe(address.host)))
      .filter(({ address }) => !isAllowed(spec, address))
      .map(({ address, defaultPort }) => ({
        address,
        defaultPort,
        variable,
        value,
        source,
      })),
  );
}

/** Whether the configuration lists the address in `outside`, or as a node of a running cluster. */
export function isAllowed({ system }: Guarded, address: OutsideAddress): boolean {
  const running = Object.values(system.roles).flatMap(({ external = {} }) =>
    Object.values(external),
  );
  return [...(system.outside ?? []), ...running].some((allowed) => covers(allowed, address));
}

function covers(allowed: OutsideAddress, address: OutsideAddress): boolean {
  if ('path' in allowed && 'path' in address) {
    // libpq names a socket by its folder.
    const a = realPath(allowed.path);
    const b = realPath(address.path);
    return a === b || a === dirname(b) || dirname(a) === b;
  }
  if ('path' in allowed || 'path' in address) return false;
  const isSameHost = allowed.host === address.host || [allowed, address].every(isLocalhost);
  // Port 0 means that the setting gives no port, and matches any.
  return isSameHost && [0, allowed.port].includes(address.port);
}

export const isLocalhost = (address: OutsideAddress): boolean =>
  'host' in address && /^(localhost|127\.0\.0\.1|::1|0\.0\.0\.0)$/.test(address.host);

/** `DATABASE_URL from .env points to localhost:5432`. */
export const describeStray = ({ variable, source, address }: StrayAddress): string =>
  `${variable && `${variable} from `}${source} points to ${formatOutside(address).replace(/:0$/, '')}`;

export const howToAllow = ({ address }: StrayAddress): string =>
  `to let the run change the data there, add outside: ['${formatOutside(address).replace(/:0$/, ':PORT')}'] to the system`;
