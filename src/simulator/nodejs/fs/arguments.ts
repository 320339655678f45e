/** Parses and validates the arguments of `node:fs` calls, with the same errors as Node.js. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

/** Converts a path argument to a string. It is not resolved, because errors show it as written. */
export function pathArgument(path: unknown): string {
  if (typeof path === 'string' && !path.includes('\0')) return path;
  if (path instanceof URL) return fileURLToPath(path);
  if (path instanceof Uint8Array) return Buffer.from(path).toString();
  // Node.js throws its own error for anything else.
  fs.accessSync(path as string);
  throw invalidType('path', 'of type string', path);
}

export interface FsOptions {
  readonly encoding?: BufferEncoding | 'buffer' | null;
  readonly flag?: string | number;
  readonly mode?: number | string;
  readonly flush?: boolean;
  readonly recursive?: boolean;
  readonly force?: boolean;
  readonly withFileTypes?: boolean;
  readonly bigint?: boolean;
  readonly throwIfNoEntry?: boolean;
  readonly persistent?: boolean;
  readonly interval?: number;
  readonly signal?: AbortSignal;
}

/** Options may be given as an encoding alone. */
export function optionsOf(options: unknown): FsOptions {
  if (typeof options === 'string') return { encoding: options as BufferEncoding };
  return typeof options === 'object' && options !== null ? options : {};
}

export function bytesOf(data: unknown, encoding: unknown = 'utf8'): Buffer {
  if (typeof data === 'string') return Buffer.from(data, (encoding ?? 'utf8') as BufferEncoding);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  const expected = 'of type string or an instance of Buffer, TypedArray, or DataView';
  throw invalidType('data', expected, data);
}

export const textOrBytes = (bytes: Buffer, { encoding }: FsOptions): string | Buffer =>
  typeof encoding === 'string' && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;

/** The permissions of a new file: `0o644` or `'644'`. */
export function modeOf(mode: unknown, defaultMode: number): number {
  const bits =
    typeof mode === 'string' ? Number.parseInt(mode, 8) : ((mode as number) ?? defaultMode);
  return (bits & 0o7777 & ~umask) >>> 0;
}

const umask = 0o022;

/** Converts a `Date`, or seconds since 1970, to milliseconds. */
export const millisecondsOf = (time: unknown): number =>
  time instanceof Date ? time.getTime() : Number(time) * 1000;

export function invalidType(name: string, expected: string, value: unknown): TypeError {
  const received = describeValue(value);
  return withCode(
    new TypeError(`The "${name}" argument must be ${expected}. Received ${received}`),
    'ERR_INVALID_ARG_TYPE',
  );
}

function describeValue(value: unknown): string {
  if (value === undefined || value === null) return String(value);
  if (typeof value === 'object') return `an instance of ${value.constructor?.name ?? 'Object'}`;
  if (typeof value === 'function') return `function ${value.name}`;
  return `type ${typeof value} (${inspect(value)})`;
}

export const withCode = <T extends Error>(error: T, code: string): T =>
  Object.assign(error, { code });

const flags: Readonly<Record<string, number>> = (() => {
  const { O_RDONLY, O_RDWR, O_WRONLY, O_CREAT, O_TRUNC, O_APPEND, O_EXCL, O_SYNC } = fs.constants;
  const writeOnly = O_WRONLY | O_CREAT;
  const readWrite = O_RDWR | O_CREAT;
  return {
    r: O_RDONLY,
    rs: O_RDONLY | O_SYNC,
    'r+': O_RDWR,
    'rs+': O_RDWR | O_SYNC,
    w: writeOnly | O_TRUNC,
    wx: writeOnly | O_TRUNC | O_EXCL,
    'w+': readWrite | O_TRUNC,
    'wx+': readWrite | O_TRUNC | O_EXCL,
    a: writeOnly | O_APPEND,
    ax: writeOnly | O_APPEND | O_EXCL,
    as: writeOnly | O_APPEND | O_SYNC,
    'a+': readWrite | O_APPEND,
    'ax+': readWrite | O_APPEND | O_EXCL,
    'as+': readWrite | O_APPEND | O_SYNC,
  };
})();

const flagAliases: Readonly<Record<string, string>> = {
  sr: 'rs',
  'sr+': 'rs+',
  xw: 'wx',
  'xw+': 'wx+',
  xa: 'ax',
  sa: 'as',
  'xa+': 'ax+',
  'sa+': 'as+',
};

/** Converts flags such as `'a+'` to bits of `fs.constants`. */
export function flagsOf(flag: unknown): number {
  if (typeof flag === 'number') return flag;
  const name = flag ?? 'r';
  const found = typeof name === 'string' ? flags[flagAliases[name] ?? name] : undefined;
  if (found !== undefined) return found;
  const message = `The argument 'flags' is invalid. Received ${inspect(flag)}`;
  throw withCode(new TypeError(message), 'ERR_INVALID_ARG_VALUE');
}
