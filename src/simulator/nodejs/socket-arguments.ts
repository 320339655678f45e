/** Parses the arguments of socket calls, in all the forms that Node.js accepts. */
import type { OnReadOpts } from 'node:net';
import { codedError } from './system-error.ts';

export interface SocketOptions {
  readonly allowHalfOpen?: boolean | undefined;
  readonly highWaterMark?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly fd?: number | undefined;
  readonly onread?: OnReadOpts | undefined;
}

export interface ConnectOptions extends SocketOptions {
  readonly port?: number | string | undefined;
  readonly host?: string | null | undefined;
  /** Node.js passes null where there is none. */
  readonly path?: string | null | undefined;
  readonly timeout?: number | undefined;
  readonly localPort?: number | undefined;
}

/** `connect` accepts options, or a port and a host, each with a callback. */
export function connectArguments(args: readonly unknown[]): {
  readonly options: ConnectOptions;
  readonly callback: (() => void) | undefined;
} {
  const [first, second] = args;
  const callback = args.find((each): each is () => void => typeof each === 'function');
  if (Array.isArray(first)) return connectArguments(first);
  if (typeof first === 'object' && first !== null) return { options: first, callback };
  if (typeof first === 'string' && !/^\d+$/.test(first))
    return { options: { path: first }, callback };
  const host = typeof second === 'string' ? second : undefined;
  return { options: { port: Number(first), host }, callback };
}

export function validPort(value: unknown): number {
  const port = Number(value);
  if (Number.isInteger(port) && port >= 0 && port < 65_536) return port;
  const message = `Port should be >= 0 and < 65536. Received ${String(value)}.`;
  throw codedError(RangeError, 'ERR_SOCKET_BAD_PORT', message);
}

export interface WrittenChunk {
  readonly chunk: Buffer | string;
  readonly encoding: BufferEncoding;
}

/** Joins written chunks into a copy, because the program may reuse its buffer before delivery. */
export const bytesOf = (parts: readonly WrittenChunk[]): Buffer =>
  parts.length === 1
    ? copied(parts[0]!)
    : Buffer.concat(
        parts.map(({ chunk, encoding }) =>
          typeof chunk === 'string' ? Buffer.from(chunk, encoding) : chunk,
        ),
      );

const copied = ({ chunk, encoding }: WrittenChunk): Buffer =>
  typeof chunk === 'string' ? Buffer.from(chunk, encoding) : Buffer.from(chunk);
