/** What a request does. Policies and stories decide by this, never by patterns of their own. */
import { exists, getKeyIndexes, hasFlag } from '@ioredis/commands';
import { memoize } from '../data/memoize.ts';
import type { Protocol } from './exchange.ts';
import { type Access, sqlAccess } from './sql-access.ts';
import { splitTags } from './tags.ts';
import { keywords, redisWords, unquoted } from './tokens.ts';

export type { Access };

/** What may write, such as a script, is a write. Without a protocol, the text decides on one. */
export function accessOf(given: Protocol | undefined, text: string): Access {
  const protocol = given ?? protocolOf(text);
  if (protocol === 'http') return httpAccess(text);
  return cached[protocol](protocol === 'redis' ? text : splitTags(text)[1]);
}

const cached = {
  postgresql: memoize((sql) => sqlAccess(sql, 'postgresql')),
  mysql: memoize((sql) => sqlAccess(sql, 'mysql')),
  redis: memoize(redisAccess),
};

/** A guess, for requests that were recorded without their protocol. */
export function protocolOf(text: string): Protocol {
  if (/^[A-Z]+ (\/|https?:)/.test(text)) return 'http';
  const isSql =
    /^(SELECT|COPY|REPLACE|DISCARD ALL|SET (\w+ ?=|\S+ TO |@|(LOCAL|SESSION|NAMES|TRANSACTION|TIME) ))/i;
  if (!isSql.test(text) && exists(/^[A-Z_]*/.exec(text)![0].toLowerCase())) return 'redis';
  return /`|[=(,] ?\?/.test(text) && !text.includes('"') ? 'mysql' : 'postgresql';
}

/** Simulated runs depend on this list through the outcomes of `http`. */
const safeMethods = keywords('GET HEAD OPTIONS');

function httpAccess(text: string): Access {
  // A request to a proxy names the whole URL.
  const [, method, path] = /^(\S*) ?(?:\w+:\/\/[^/\s]*)?([^\s?#]*)/.exec(text)!;
  return safeMethods.has(method)
    ? { kind: 'read', reads: [path!], writes: [] }
    : { kind: 'write', reads: [], writes: [path!] };
}

const transactions = new Map<string, Pick<Access, 'kind' | 'transaction'>>([
  ['watch', { kind: 'begin', transaction: 'open' }],
  ['multi', { kind: 'begin', transaction: 'open' }],
  ['exec', { kind: 'commit', transaction: 'closed' }],
  ['discard', { kind: 'rollback', transaction: 'closed' }],
  ['unwatch', { kind: 'rollback', transaction: 'closed' }],
  ['reset', { kind: 'session', transaction: 'closed' }],
]);
/** Redis does not flag these as writes. */
const withEffects = keywords('eval evalsha fcall publish spublish xgroup');
const moduleRead = /\.(m?get|m?exists|m?range|search|aggregate|query|info|type|\w*len)$/;

function redisAccess(text: string): Access {
  const [first = '', ...values] = redisWords(text).map(unquoted);
  const name = first.toLowerCase();
  const isKnown = exists(name) && !(name in Object.prototype);
  if (!isKnown && !name.includes('.'))
    return { kind: name === 'login' ? 'session' : 'other', reads: [], writes: [] };
  // The library loops up to the number of keys that a command claims to have.
  const bounded = values.map((value) => (Number(value) > values.length ? values.length : value));
  const keys = (isKnown ? getKeyIndexes(name, bounded) : [0])
    .map((index) => values[index] ?? '…')
    .filter((key) => key !== '…');
  if (isKnown ? withEffects.has(name) || hasFlag(name, 'write') : !moduleRead.test(name)) {
    const written = /.store$/.test(name) ? 1 : keys.length;
    return { kind: 'write', reads: keys.slice(written), writes: keys.slice(0, written) };
  }
  const kind = !isKnown || hasFlag(name, 'readonly') ? 'read' : 'session';
  return { kind, reads: keys, writes: [], ...transactions.get(name) };
}
