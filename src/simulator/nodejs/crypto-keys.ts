/**
 * Generates keys from the run's seed. OpenSSL's randomness cannot be seeded, so the key material is
 * computed here and then imported.
 */
import crypto, { type KeyObject, type webcrypto } from 'node:crypto';
import type { NodeJsHost } from './host.ts';

/** Supplies seeded random bytes. `refuse` ends the run because a feature is not simulated. */
export interface KeySource extends Pick<NodeJsHost, 'refuse'> {
  bytes(count: number): Buffer;
}

interface PairOptions {
  readonly namedCurve?: string | undefined;
  readonly modulusLength?: number | undefined;
  readonly publicExponent?: number | undefined;
  readonly publicKeyEncoding?: object;
  readonly privateKeyEncoding?: object;
}

/** For each key type: the last number of its object identifier in RFC 8410, and its key size. */
const edwards: Readonly<Record<string, readonly [number, number]>> = {
  x25519: [110, 32],
  x448: [111, 56],
  ed25519: [112, 32],
  ed448: [113, 57],
};

/** The name of each curve in JSON Web Keys and in OpenSSL. */
const curves = [
  ['P-256', 'prime256v1'],
  ['P-384', 'secp384r1'],
  ['P-521', 'secp521r1'],
  ['secp256k1', 'secp256k1'],
] as const;

export function generateKeyPair(source: KeySource, type: string, options: PairOptions = {}) {
  const privateKey = privateKeyOf(source, type, options);
  const encoded = (key: KeyObject, encoding: object | undefined): unknown =>
    encoding === undefined ? key : key.export(encoding as never);
  return {
    publicKey: encoded(crypto.createPublicKey(privateKey), options.publicKeyEncoding),
    privateKey: encoded(privateKey, options.privateKeyEncoding),
  };
}

function privateKeyOf(source: KeySource, type: string, options: PairOptions): KeyObject {
  if (type === 'rsa') return fromJson(rsaKey(source, options));
  if (type === 'ec') return fromJson(curveKey(source, options.namedCurve));
  const [identifier, size] = edwards[type] ?? source.refuse(`generating a key of type ${type}`);
  // The DER encoding of a PKCS #8 private key, up to the key's bytes.
  const head = [
    0x30,
    size + 14,
    2,
    1,
    0,
    0x30,
    5,
    6,
    3,
    0x2b,
    0x65,
    identifier,
    4,
    size + 2,
    4,
    size,
  ];
  const key = Buffer.concat([Buffer.from(head), source.bytes(size)]);
  return crypto.createPrivateKey({ key, format: 'der', type: 'pkcs8' });
}

const fromJson = (key: webcrypto.JsonWebKey): KeyObject =>
  crypto.createPrivateKey({ key, format: 'jwk' } as never);

/**
 * Gives an ECDH object a seeded private key. The key is one byte shorter than a coordinate, so it
 * is below the curve's order, and begins with 1, so it is never zero.
 */
export function setPrivateKey(source: KeySource, pair: crypto.ECDH): void {
  // A throwaway key reveals the size of a coordinate: a public key is a format byte, x and y.
  const coordinateBytes =
    (crypto.ECDH.prototype.generateKeys as () => Buffer).call(pair).length >> 1;
  pair.setPrivateKey(Buffer.concat([Buffer.from([1]), source.bytes(coordinateBytes - 2)]));
}

function curveKey(source: KeySource, name = ''): webcrypto.JsonWebKey {
  const found = curves.find((names) => names.some((each) => each === name));
  const [crv, opensslName] = found ?? source.refuse(`generating a key on the curve ${name}`);
  const pair = crypto.createECDH(opensslName);
  setPrivateKey(source, pair);
  // Skips the format byte before the coordinates.
  const point = pair.getPublicKey().subarray(1);
  const x = point.subarray(0, point.length / 2);
  const y = point.subarray(point.length / 2);
  // Pads the private key to the size of a coordinate, as a JSON Web Key requires.
  const d = Buffer.concat([Buffer.alloc(1), pair.getPrivateKey()]);
  const base64url = (bytes: Buffer): string => bytes.toString('base64url');
  return { kty: 'EC', crv, x: base64url(x), y: base64url(y), d: base64url(d) };
}

function rsaKey(source: KeySource, options: PairOptions): webcrypto.JsonWebKey {
  const { modulusLength = 0, publicExponent = 65_537 } = options;
  if (!(modulusLength >= 512)) throw new RangeError('modulusLength must be at least 512');
  const e = BigInt(publicExponent);
  /** Draws an odd number of `bits` bits, and returns the first suitable prime from there on. */
  const prime = (bits: number): bigint => {
    const drawn = BigInt.asUintN(
      bits,
      BigInt(`0x${source.bytes((bits + 7) >> 3).toString('hex')}`),
    );
    // With both top bits set, the product has the full length.
    let candidate = drawn | (3n << BigInt(bits - 2)) | 1n;
    // `e` must not divide `prime - 1`, or the private exponent would not exist.
    while (candidate % e === 1n || !crypto.checkPrimeSync(candidate)) candidate += 2n;
    return candidate;
  };
  const p = prime((modulusLength + 1) >> 1);
  const q = prime(modulusLength >> 1);
  const d = inverse(e, (p - 1n) * (q - 1n));
  const numbers = { n: p * q, e, d, p, q, dp: d % (p - 1n), dq: d % (q - 1n), qi: inverse(q, p) };
  const encodedFields = Object.entries(numbers).map(([name, number]) => {
    const hex = number.toString(16);
    return [name, Buffer.from(hex.length % 2 === 0 ? hex : `0${hex}`, 'hex').toString('base64url')];
  });
  return { kty: 'RSA', ...Object.fromEntries(encodedFields) } as webcrypto.JsonWebKey;
}

/** The modular inverse, by the extended Euclidean algorithm. */
function inverse(number: bigint, modulus: bigint): bigint {
  let remainder = modulus;
  let nextRemainder = number % modulus;
  let factor = 0n;
  let nextFactor = 1n;
  while (nextRemainder !== 0n) {
    const quotient = remainder / nextRemainder;
    [remainder, nextRemainder] = [nextRemainder, remainder - quotient * nextRemainder];
    [factor, nextFactor] = [nextFactor, factor - quotient * nextFactor];
  }
  return (factor + modulus) % modulus;
}

type Generated = webcrypto.CryptoKey | webcrypto.CryptoKeyPair;

/**
 * A seeded Web Crypto key with the algorithm and usages of `real`. Generating `real` has already
 * validated the program's arguments.
 */
export function seededCryptoKey(source: KeySource, real: Generated): Generated {
  const like = (key: KeyObject, { algorithm, extractable, usages }: webcrypto.CryptoKey) =>
    key.toCryptoKey(algorithm, extractable, usages);
  if (!('privateKey' in real)) {
    const { length = 256 } = real.algorithm as { readonly length?: number };
    return like(crypto.createSecretKey(source.bytes(Math.ceil(length / 8))), real);
  }
  const { asymmetricKeyType, asymmetricKeyDetails: details } = crypto.KeyObject.from(
    real.publicKey,
  );
  const options = { ...details, publicExponent: Number(details?.publicExponent) };
  const key = privateKeyOf(source, asymmetricKeyType!, options);
  return {
    publicKey: like(crypto.createPublicKey(key), real.publicKey),
    privateKey: like(key, real.privateKey),
  };
}
