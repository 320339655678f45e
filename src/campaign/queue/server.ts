/**
 * The connection to Redis or Valkey. The first attempt must succeed, so that a wrong URL or
 * password is reported at once. After that, ioredis reconnects and resends commands that got no
 * reply, so every command that dsp sends must be safe to repeat.
 */
import { Redis } from 'ioredis';
import { environmentError, messageOf, rootCauseOf, type DspError } from '../../core/errors.ts';
import type { QueueAddress } from './address.ts';
import { unlessAborted } from './waiting.ts';

export interface QueueServer extends Disposable {
  readonly redis: Redis;
  /** The server's URL without its password, for messages. */
  readonly shown: string;
  /**
   * Aborts with an environment error if the server stays unreachable or keeps refusing commands.
   */
  readonly failed: AbortSignal;
  /** The handler for errors of commands and of BullMQ. It ignores transient ones. */
  readonly onError: (thrown: unknown) => void;
}

export interface ServerOptions {
  /** How long the server may be unreachable before `failed` aborts; undefined for no limit. */
  readonly awaySecondsMax: number | undefined;
  readonly onNote: (line: string) => void;
}

const connectSecondsMax = 15;
/** The socket timeout. Without it, a connection that drops all packets lasts until TCP gives up. */
const silenceMsMax = 30_000;

/** Rejects with an environment error. */
export async function connect(address: QueueAddress, options: ServerOptions): Promise<QueueServer> {
  const { shown } = address;
  const redis = new Redis({
    ...address.options,
    lazyConnect: true,
    maxRetriesPerRequest: null,
    socketTimeout: silenceMsMax,
    disconnectTimeout: 100,
    // After a failover, reconnecting reaches the new primary. Returning 2 also resends the command.
    reconnectOnError: ({ message }) => message.includes('READONLY') && 2,
  });
  const firstAttempt = new AbortController();
  redis.on('error', (error) => firstAttempt.abort(error));
  const timedOut = new Error(`no response in ${connectSecondsMax} s`);
  const timer = setTimeout(() => firstAttempt.abort(timedOut), connectSecondsMax * 1000);
  try {
    await unlessAborted(redis.connect(), firstAttempt.signal);
    checkServer(await unlessAborted(redis.info(), firstAttempt.signal), options.onNote);
  } catch (thrown) {
    redis.disconnect();
    throw unusableError(shown, thrown);
  } finally {
    clearTimeout(timer);
  }
  return monitorConnection(redis, shown, options);
}

/** Throws if the reply to `INFO` shows a server that dsp cannot use. */
function checkServer(info: string, onNote: ServerOptions['onNote']): void {
  const field = (name: string): string => new RegExp(`^${name}:(.*)`, 'm').exec(info)?.[1] ?? '';
  const version = field('redis_version');
  if (/^([1-5]|6\.[01])\./.test(version)) throw new Error(`Redis ${version} is older than 6.2`);
  if (field('cluster_enabled') === '1') throw new Error('cluster mode is not supported');
  if (field('role') === 'slave') throw new Error('it is a replica');
  const policy = field('maxmemory_policy');
  if (policy !== '' && policy !== 'noeviction')
    onNote(`the queue may drop batches: its maxmemory-policy is ${policy}, not noeviction`);
}

function monitorConnection(redis: Redis, shown: string, options: ServerOptions): QueueServer {
  const { awaySecondsMax, onNote } = options;
  const failed = new AbortController();
  let isDisconnected = false;
  let timer: NodeJS.Timeout | undefined;
  const onError = (thrown: unknown): void => {
    if (permanentErrors.test(messageOf(thrown))) failed.abort(unusableError(shown, thrown));
  };
  redis.on('error', onError).on('reconnecting', () => {
    if (isDisconnected) return;
    isDisconnected = true;
    onNote(`lost the connection to ${shown}; reconnecting`);
    if (awaySecondsMax === undefined) return;
    const error = environmentError(
      `the queue at ${shown} has been unreachable for ${awaySecondsMax} s`,
    );
    timer = setTimeout(() => failed.abort(error), awaySecondsMax * 1000);
  });
  redis.on('ready', () => {
    if (isDisconnected) onNote(`connected to ${shown} again`);
    isDisconnected = false;
    clearTimeout(timer);
  });
  const close = (): void => {
    clearTimeout(timer);
    redis.disconnect();
  };
  return { redis, shown, failed: failed.signal, onError, [Symbol.dispose]: close };
}

/** Redis errors that a retry does not cure. Too many clients is an `ERR` too, but it may pass. */
const permanentErrors =
  /\b(ERR|OOM|NOPERM|NOAUTH|WRONGPASS|WRONGTYPE|MISCONF) (?!max number of clients)/;

const hints: readonly (readonly [RegExp, string])[] = [
  [/NOAUTH|WRONGPASS/, 'the password goes into DSP_QUEUE_PASSWORD, or redis://:PASSWORD@HOST'],
  [/NOPERM/, 'the user needs the rights ~dsp:* +@all -@dangerous +info'],
  [/OOM /, 'raise its maxmemory, or use --keep none'],
  [/certificate required/, '--queue-cert and --queue-key name the certificate of this client'],
  [/altnames/, 'use the host name that its certificate has'],
  [/certificate/, '--queue-ca names the certificate of a private authority'],
  [/ECONNREFUSED|ENOTFOUND|EAI_AGAIN/, 'is Redis or Valkey running there?'],
  [
    /EPIPE|ECONNRESET|ETIMEDOUT|closed|no response|SSL|TLS/,
    'rediss:// is with TLS, redis:// without; the server may require --queue-cert',
  ],
];

/**
 * Builds the error for a server that cannot be used, with a hint. It has no `cause`, because that
 * holds the failed command, which may be AUTH with the password.
 */
function unusableError(shown: string, thrown: unknown): DspError {
  // Reduce an OpenSSL error to its reason, and cut off any arguments or script of a command.
  const why = rootCauseOf(thrown)
    .replace(/^.*:SSL routines:[^:]*:([^:]+):.*/s, 'TLS: $1')
    .replace(/(,? with args| script: |\n).*/s, '');
  const hint = hints.find(([pattern]) => pattern.test(why))?.[1];
  return environmentError(`the queue at ${shown} cannot be used: ${why}`, hint);
}
