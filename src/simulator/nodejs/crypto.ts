/**
 * `node:crypto` with the host's randomness. What it computes on threads is waited for, so that it
 * takes no virtual time.
 */
import crypto from 'node:crypto';
import { promisify } from 'node:util';
import { clientsHost } from '../../core/model/ids.ts';
import type { Random } from '../../core/random.ts';
import { generateKeyPair, type KeySource, likeGenerated, setPrivateKey } from './crypto-keys.ts';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { codedError } from './system-error.ts';

type Callback = (error: Error | null, ...values: unknown[]) => void;
type AnyFunction = (...given: unknown[]) => unknown;

const real = crypto as unknown as Readonly<Record<string, AnyFunction | undefined>>;

const passing =
  `argon2Sync Certificate checkPrimeSync Cipheriv createCipheriv createDecipheriv createHash
  createHmac createPrivateKey createPublicKey createSecretKey createSign createVerify Decipheriv ECDH
  getCipherInfo getCiphers getCurves getFips getHashes hash Hash hkdfSync Hmac KeyObject pbkdf2Sync
  privateDecrypt privateEncrypt publicDecrypt publicEncrypt scryptSync Sign timingSafeEqual Verify
  X509Certificate`.replaceAll(/\s+/g, ' ');

/** They compute on a thread if they get a callback. */
const onThreads = 'argon2 checkPrime diffieHellman hkdf pbkdf2 scrypt sign verify'.split(' ');

export function cryptoOf(host: NodeJsHost): Readonly<Record<string, unknown>> {
  const random = randomnessOf(host);
  const source: KeySource = {
    refuse: (what) => host.refuse(what),
    bytes: (n) => random.randomBytes(n)!,
  };
  const subtle = waitedFor(host, crypto.webcrypto.subtle, {
    generateKey: (key) => likeGenerated(source, key as never),
  });
  const { getRandomValues, randomUUID } = random;
  const threaded = onThreads.flatMap((name) => {
    const work = real[name];
    return work === undefined ? [] : [[name, withCallback(host, work)] as const];
  });
  return {
    ...refusing(host, 'crypto', crypto, passing),
    ...random,
    ...keysOf(host, source),
    ...Object.fromEntries(threaded),
    webcrypto: { subtle, getRandomValues, randomUUID },
    subtle,
  };
}

/** No event runs during that, so a top-level `await bcrypt.hash(…)` would never get its salt. */
const isLoadingConfig = (host: NodeJsHost): boolean =>
  host.id === clientsHost && !host.rules.eventLoop && host.monotonicNow() === 0;

function randomnessOf(host: NodeJsHost) {
  const later = <T>(value: T, callback: Callback | undefined): T | undefined => {
    if (callback === undefined) return value;
    if (isLoadingConfig(host)) process.nextTick(callback, null, value);
    else host.after(0, () => callback(null, value));
    return undefined;
  };
  const randomBytes = (size: number, callback?: Callback): Buffer | undefined =>
    later(filled(host.random, Buffer.alloc(size)), callback);
  const randomFillSync = <T extends ArrayBufferView | ArrayBuffer>(
    view: T,
    offset = 0,
    size?: number,
  ): T => {
    const { BYTES_PER_ELEMENT: width = 1 } = view as { readonly BYTES_PER_ELEMENT?: number };
    const bytes = ArrayBuffer.isView(view)
      ? Buffer.from(view.buffer, view.byteOffset, view.byteLength)
      : Buffer.from(view);
    const end = size === undefined ? bytes.length : (offset + size) * width;
    if (!(offset >= 0 && offset * width <= end && end <= bytes.length))
      throw codedError(
        RangeError,
        'ERR_OUT_OF_RANGE',
        'The value of "size + offset" is out of range.',
      );
    filled(host.random, bytes.subarray(offset * width, end));
    return view;
  };
  return {
    randomBytes,
    pseudoRandomBytes: randomBytes,
    randomFillSync,
    randomFill(view: ArrayBufferView, ...given: readonly unknown[]) {
      const place = given.slice(0, -1) as [number?, number?];
      later(randomFillSync(view, ...place), given.at(-1) as Callback);
    },
    getRandomValues: (view: Uint8Array<ArrayBuffer>): Uint8Array => {
      if (!ArrayBuffer.isView(view) || !/Int|Uint/.test(view[Symbol.toStringTag]))
        throw new DOMException(
          'The data argument must be an integer-type TypedArray',
          'TypeMismatchError',
        );
      if (view.byteLength > 65_536)
        throw new DOMException('The requested length exceeds 65,536 bytes', 'QuotaExceededError');
      return randomFillSync(view);
    },
    randomInt(...given: readonly unknown[]): number | undefined {
      const callback = given.find((each): each is Callback => typeof each === 'function');
      const numbers = given.filter((each) => each !== callback) as [number, number?];
      real['randomInt']!(...numbers);
      const [min, max] = numbers[1] === undefined ? [0, numbers[0]] : [numbers[0], numbers[1]];
      return later(min + (randomBytes(6)!.readUIntBE(0, 6) % (max - min)), callback);
    },
    randomUUID: (): string => uuidOf(randomBytes(16)!, 4),
    ...('randomUUIDv7' in crypto && {
      randomUUIDv7(): string {
        const bytes = randomBytes(16)!;
        bytes.writeUIntBE(Math.floor(host.wallNow()), 0, 6);
        return uuidOf(bytes, 7);
      },
    }),
  };
}

function keysOf(host: NodeJsHost, source: KeySource): object {
  const generateKeySync = (type: 'aes', options: { length: number }): crypto.KeyObject =>
    crypto.createSecretKey(source.bytes(crypto.generateKeySync(type, options).symmetricKeySize!));
  const pair = (type: string, options?: object) => generateKeyPair(source, type, options);
  const pairLater = (type: string, ...given: readonly unknown[]): void => {
    const { publicKey, privateKey } = pair(type, given.length > 1 ? (given[0] as object) : {});
    host.after(0, () => (given.at(-1) as Callback)(null, publicKey, privateKey));
  };
  return {
    generateKeySync,
    generateKey(type: 'aes', options: { length: number }, callback: Callback): void {
      const key = generateKeySync(type, options);
      host.after(0, () => callback(null, key));
    },
    generateKeyPairSync: pair,
    generateKeyPair: Object.assign(pairLater, {
      [promisify.custom]: async (type: string, options?: object) => pair(type, options),
    }),
    createECDH(curve: string): crypto.ECDH {
      const made = crypto.createECDH(curve);
      const generateKeys = (...given: []): Buffer => {
        setPrivateKey(source, made);
        return made.getPublicKey(...given);
      };
      return Object.assign(made, { generateKeys });
    },
  };
}

/** The same function. If it gets a callback, that is called when virtual time goes on. */
export const withCallback =
  (host: Pick<NodeJsHost, 'await'>, work: (...given: never[]) => unknown) =>
  (...given: readonly unknown[]): unknown => {
    const callback = given.at(-1);
    if (typeof callback !== 'function') return Reflect.apply(work, undefined, given);
    const { promise, resolve } = Promise.withResolvers<unknown[]>();
    Reflect.apply(work, undefined, [...given.slice(0, -1), (...all: unknown[]) => resolve(all)]);
    void host.await(promise).then((answered) => process.nextTick(callback, ...answered));
    return undefined;
  };

/** The object's methods, each waited for. `changes` replace the results of some. */
export function waitedFor<T extends object>(
  host: Pick<NodeJsHost, 'await'>,
  methods: T,
  changes: Readonly<Record<PropertyKey, (result: unknown) => unknown>> = {},
): T {
  return new Proxy(methods, {
    get(target, name) {
      const method: unknown = Reflect.get(target, name);
      if (typeof method !== 'function' || name in Object.prototype) return method;
      return (...given: unknown[]) => {
        const result = host.await(Promise.resolve(Reflect.apply(method, target, given)));
        return name in changes ? result.then(changes[name]) : result;
      };
    },
  });
}

function filled(random: Random, bytes: Buffer): Buffer {
  for (let i = 0; i < bytes.length; i++) bytes[i] = random.integer(0, 255);
  return bytes;
}

/** A UUID (RFC 9562) of 16 bytes. */
function uuidOf(bytes: Buffer, version: number): string {
  bytes[6] = (bytes[6]! & 0x0f) | (version << 4);
  bytes[8] = (bytes[8]! & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}
