/** The protocols that dsp reads, and look-ups by name, URL and request text. See README.md. */
import type { ProtocolName } from '../../core/model/exchange.ts';
import type { Dialect } from '../../sql/tokens.ts';
import { http } from './http/protocol.ts';
import { mysql } from './mysql/protocol.ts';
import { postgres } from './postgres/protocol.ts';
import type { Family, Protocol, ProtocolState } from './protocol.ts';
import { redis } from './redis/protocol.ts';
import { smtp } from './smtp/protocol.ts';

/**
 * The order matters twice. Data is restored from first to last, so that a cache or a queue follows
 * the rows that it refers to. `guessProtocol` searches from last to first.
 */
export const protocols: readonly Protocol[] = [
  // One line for each protocol.
  postgres,
  mysql,
  redis,
  http,
  smtp,
];

export const protocolNames: readonly ProtocolName[] = protocols.map(({ name }) => name);

const byName = new Map<ProtocolName | undefined, Protocol>(
  protocols.map((protocol) => [protocol.name, protocol]),
);

/** Names come from readers and from validated files, so an unknown name is a bug. */
export function protocolNamed(name: ProtocolName): Protocol {
  const protocol = byName.get(name);
  if (protocol === undefined) throw new Error(`no protocol is named ${name}`);
  return protocol;
}

export const protocolOfUrl = (url: string): Protocol | undefined =>
  protocols.find(({ urlSchemes }) => urlSchemes.some((scheme) => url.startsWith(`${scheme}:`)));

/** Guesses the protocol of a request that was stored without one. PostgreSQL matches any text. */
export const guessProtocol = (text: string): Protocol =>
  protocols.findLast((protocol) => protocol.resembles(text))!;

/** The named protocol, or a guess from the request's text if there is no name. */
export const protocolOfRequest = (name: ProtocolName | undefined, text: string): Protocol =>
  name === undefined ? guessProtocol(text) : protocolNamed(name);

/** A protocol whose servers `dsp explore` can restore. */
export type RestorableProtocol = Protocol & { readonly state: ProtocolState };

export const restorableProtocols: readonly RestorableProtocol[] = protocols.filter(
  (protocol): protocol is RestorableProtocol => protocol.state !== undefined,
);

export function restorableProtocolOfUrl(url: string): RestorableProtocol | undefined {
  const protocol = protocolOfUrl(url);
  return restorableProtocols.find((restorable) => restorable === protocol);
}

// The functions below accept `undefined`, the protocol of a link that dsp cannot read.

const familyOf = (name: ProtocolName | undefined): Family | undefined => byName.get(name)?.family;

export const isSql = (name: ProtocolName | undefined): boolean => familyOf(name) === 'sql';

export const isKeyValue = (name: ProtocolName | undefined): boolean =>
  familyOf(name) === 'key-value';

export const isServiceCall = (name: ProtocolName | undefined): boolean =>
  familyOf(name) === 'service-call';

export const isMail = (name: ProtocolName | undefined): boolean =>
  byName.get(name)?.carriesMail === true;

export const dialectOf = (name: ProtocolName | undefined): Dialect | undefined =>
  byName.get(name)?.dialect;
