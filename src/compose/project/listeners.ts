/** Finds the ports that a service's own settings tell it to listen at, and what they are for. */
import type { Service } from './service.ts';
import {
  addressesIn,
  meansLocalhost,
  isOwnHost,
  isPort,
  type Setting,
  settingsOf,
} from './settings.ts';

export interface OwnPort {
  readonly port: number;
  /** The name of its setting, which the other members of a cluster have too. */
  readonly name: string;
  /** What that name suggests. */
  readonly purpose: 'clients' | 'peers' | 'operators' | undefined;
}

/** For example `--raft-addr=0.0.0.0:7000`, `--listen :8080` and `HTTP_PORT=8080`. */
export function listenersOf(service: Service): OwnPort[] {
  const settings = settingsOf(service);
  // `DB_PORT` beside `DB_HOST=db` is the port of another service.
  const remote = new Set(
    settings
      .filter(({ name, value }) => /-(host|hostname|ip)$/.test(name) && !isOwnHost(value, service))
      .map(({ name }) => name.replace(/(host|hostname|ip)$/, 'port')),
  );
  const numbers = settings
    .filter(({ name }) => /port(-number)?$/.test(name) && !remote.has(name))
    .map((setting) => ({ setting, port: Number(setting.value) }))
    .filter(({ port }) => isPort(port));
  const isOwnLocalhost = (host: string, { name }: Setting): boolean =>
    service.network.mode === 'host' && meansLocalhost(host) && bindsAddress.test(name);
  const addresses = addressesIn(service).filter(
    ({ host, setting }) =>
      (isOwnHost(host, service) || isOwnLocalhost(host, setting)) &&
      !listsMembers.test(setting.name),
  );
  return [...numbers, ...addresses].map(({ port, setting }) => ({
    port,
    name: setting.name,
    purpose: purposeOf(setting),
  }));
}

/** A member's entry in such a list may be its only port, which clients use too. */
const listsMembers = /\b(peers|members|nodes|servers|seeds|join)\b/;

/** In the host's network, only the setting's name tells a member's address from another's. */
const bindsAddress =
  /listen|bind|advertis|^(cluster|[hr]?addr(ess)?)$|\b(raft|http|api|grpc|rpc|client|web|node|self)(-(addr|address|server))?$/;

const purposes = [
  ['operators', /^(metrics?|prometheus|debug|pprof|jmx|admin|console|monitor(ing)?|health|ui)$/],
  ['peers', /^(raft|raddr|peer|gossip|serf|cluster|election|replication|internal|transport|p2p)$/],
  ['clients', /^(client|http|haddr|api|web|rest|sql|resp|service|public)$/],
] as const;

/** The last telling word decides, since the first may be the product's: `RAFT_HTTP_PORT`. */
function purposeOf({ name }: Setting): OwnPort['purpose'] {
  const found = name
    .split('-')
    .map((word) => word.replace(/(?<=.{3})(?<!trans)(port|addr)$/, ''))
    .flatMap((word) => purposes.find(([, pattern]) => pattern.test(word))?.[0] ?? []);
  return found.includes('operators') ? 'operators' : found.at(-1);
}
