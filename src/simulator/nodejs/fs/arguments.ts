/** Arguments of `node:fs`, checked as Node.js does. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { inspect } from 'node:util';

/** A path as the program gave it, for error messages. */
export function pathOf(given: unknown): string {
  if (typeof given === 'string' && !given.includes('\0')) return given;
  if (given instanceof URL) return fileURLToPath(given);
  if (given instanceof Uint8Array) return Buffer.from(given).toString();
  // Node.js throws its own error for anything else.
  fs.accessSync(given as string);
  throw invalidType('path', 'of type string', given);
}

export interface Options {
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
export function optionsOf(given: unknown): Options {
  if (typeof given === 'string') return { encoding: given as BufferEncoding };
  return typeof given === 'object' && given !== null ? given : {};
}

export function bytesOf(data: unknown, encoding: unknown = 'utf8'): Buffer {
  if (typeof data === 'string') return Buffer.from(data, (encoding ?? 'utf8') as BufferEncoding);
  if (ArrayBuffer.isView(data)) return Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  const expected = 'of type string or an instance of Buffer, TypedArray, or DataView';
  throw invalidType('data', expected, data);
}

export const textOrBytes = (bytes: Buffer, { encoding }: Options): string | Buffer =>
  typeof encoding === 'string' && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;

/** The permissions of a new file: `0o644` or `'644'`. */
export const modeOf = (given: unknown, otherwise: number): number =>
  ((typeof given === 'string' ? Number.parseInt(given, 8) : ((given as number) ?? otherwise)) &
    0o7777 &
    ~umask) >>>
  0;

const umask = 0o022;

/** Milliseconds of a date, or of seconds since 1970. */
export const millisecondsOf = (given: unknown): number =>
  given instanceof Date ? given.getTime() : Number(given) * 1000;

export function invalidType(name: string, expected: string, given: unknown): TypeError {
  const isObject = typeof given === 'object' && given !== null;
  const received = isObject
    ? `an instance of ${given.constructor?.name ?? 'Object'}`
    : typeof given === 'function'
      ? `function ${given.name}`
      : given === undefined || given === null
        ? String(given)
        : `type ${typeof given} (${inspect(given)})`;
  return withCode(
    new TypeError(`The "${name}" argument must be ${expected}. Received ${received}`),
    'ERR_INVALID_ARG_TYPE',
  );
}

export const withCode = <T extends Error>(error: T, code: string): T =>
  Object.assign(error, { code });

const flags: Readonly<Record<string, number>> = (() => {
  const { O_RDONLY, O_RDWR, O_WRONLY, O_CREAT, O_TRUNC, O_APPEND, O_EXCL, O_SYNC } = fs.constants;
  const written = O_WRONLY | O_CREAT;
  const both = O_RDWR | O_CREAT;
  return {
    r: O_RDONLY,
    rs: O_RDONLY | O_SYNC,
    'r+': O_RDWR,
    'rs+': O_RDWR | O_SYNC,
    w: written | O_TRUNC,
    wx: written | O_TRUNC | O_EXCL,
    'w+': both | O_TRUNC,
    'wx+': both | O_TRUNC | O_EXCL,
    a: written | O_APPEND,
    ax: written | O_APPEND | O_EXCL,
    as: written | O_APPEND | O_SYNC,
    'a+': both | O_APPEND,
    'ax+': both | O_APPEND | O_EXCL,
    'as+': both | O_APPEND | O_SYNC,
  };
})();

const sameFlags: Readonly<Record<string, string>> = {
  sr: 'rs',
  'sr+': 'rs+',
  xw: 'wx',
  'xw+': 'wx+',
  xa: 'ax',
  sa: 'as',
  'xa+': 'ax+',
  'sa+': 'as+',
};

/** How to open a file, as bits of `fs.constants`. */
export function flagsOf(given: unknown): number {
  if (typeof given === 'number') return given;
  const name = given ?? 'r';
  const found = typeof name === 'string' ? flags[sameFlags[name] ?? name] : undefined;
  if (found !== undefined) return found;
  const message = `The argument 'flags' is invalid. Received ${inspect(given)}`;
  throw withCode(new TypeError(message), 'ERR_INVALID_ARG_VALUE');
}
