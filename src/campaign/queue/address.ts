/**
 * Parses the URL and credentials of the queue's Redis server. Error messages never repeat the URL,
 * which may contain a password.
 */
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { createSecureContext, type ConnectionOptions } from 'node:tls';
import { messageOf, usageError } from '../../core/errors.ts';
import { present } from '../../core/data/present.ts';

export interface QueueAddress {
  /** The URL without its password, for messages. */
  readonly shown: string;
  readonly options: {
    readonly host: string;
    readonly port: number;
    readonly db: number;
    readonly username?: string;
    readonly password?: string;
    readonly tls?: ConnectionOptions;
  };
}

/** Paths of PEM files. */
export type TlsFiles = Readonly<Partial<Record<'ca' | 'cert' | 'key', string>>>;

/**
 * A password in the URL takes precedence over `password`. Throws a usage error for invalid input.
 */
export function queueAddress(text: string, password?: string, files: TlsFiles = {}): QueueAddress {
  const url = URL.parse(text.trim());
  if (url === null || !/^rediss?:$/.test(url.protocol) || url.hostname === '') throw notUrl();
  // Only a database number may follow the host.
  if (!/^(\/\d{0,5})?$/.test(url.pathname) || url.search !== '' || url.hash !== '') throw notUrl();
  // Remove the brackets of an IPv6 address.
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1');
  const hasTls = url.protocol === 'rediss:';
  const [tlsFileKind] = Object.keys(files);
  if (!hasTls && tlsFileKind !== undefined)
    throw usageError(`--queue-${tlsFileKind} needs TLS`, 'begin the URL with rediss://');
  const login = present({
    username: decoded(url.username) || undefined,
    password: decoded(url.password) || password || undefined,
    tls: hasTls ? tlsOptions(host, files) : undefined,
  });
  // redis-cli reads `redis://WORD@host` as a password, so the word must not be shown as a name.
  if (login.username !== undefined && login.password === undefined)
    throw usageError('--queue names a user, but no password', `${urlForm}, or DSP_QUEUE_PASSWORD`);
  url.password = '';
  const port = Number(url.port || 6379);
  const db = Number(url.pathname.slice(1));
  return { shown: url.href, options: { host, port, db, ...login } };
}

const urlForm = 'redis://[[USER]:PASSWORD@]HOST[:PORT][/DATABASE]';

const notUrl = (): Error =>
  usageError(
    `--queue must be a URL like ${urlForm}, or rediss:// for TLS`,
    'a password with characters such as / # ? % can be given in DSP_QUEUE_PASSWORD',
  );

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw notUrl();
  }
}

function tlsOptions(host: string, files: TlsFiles): ConnectionOptions {
  if ((files.cert === undefined) !== (files.key === undefined))
    throw usageError('--queue-cert and --queue-key are only valid together');
  const pems = Object.fromEntries(
    Object.entries(files).map(([name, path]) => [name, pemIn(path, `--queue-${name}`)]),
  );
  try {
    createSecureContext(pems);
  } catch (thrown) {
    throw usageError(`--queue-cert and --queue-key cannot be used: ${messageOf(thrown)}`);
  }
  // Hosted servers need SNI, which Node does not send by default.
  return { ...pems, ...(isIP(host) === 0 && { servername: host }) };
}

function pemIn(path: string, flag: string): string {
  let text: string;
  try {
    text = readFileSync(path, 'utf8');
  } catch (thrown) {
    throw usageError(`${flag}: ${path} cannot be read: ${messageOf(thrown)}`);
  }
  if (text.includes('-----BEGIN ')) return text;
  throw usageError(`${flag}: ${path} is not a PEM file`);
}
