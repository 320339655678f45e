/** Creates a throwaway self-signed X.509 certificate, without openssl or a key file. */
import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';

/** The tags of the ASN.1 types that a certificate uses. */
const tags = {
  integer: 2,
  bitString: 3,
  objectId: 6,
  utf8String: 12,
  utcTime: 23,
  generalizedTime: 24,
  sequence: 0x30,
  set: 0x31,
} as const;

/** Returns a new P-256 private key and a certificate for it with the name `dsp`, both as PEM. */
export function selfSigned(): { readonly key: string; readonly cert: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const ecdsaWithSha256 = sequence(der(tags.objectId, Buffer.from('2a8648ce3d040302', 'hex')));
  const commonName = sequence(
    der(tags.objectId, Buffer.from('550403', 'hex')),
    der(tags.utf8String, Buffer.from('dsp')),
  );
  const name = sequence(der(tags.set, commonName));
  // Valid from the year 2000, without expiry (RFC 5280's date for that). MySQL's Java driver checks
  // these dates even when it verifies nothing else.
  const validity = sequence(
    der(tags.utcTime, Buffer.from('000101000000Z')),
    der(tags.generalizedTime, Buffer.from('99991231235959Z')),
  );
  const key = publicKey.export({ type: 'spki', format: 'der' });
  const serial = der(tags.integer, Buffer.of(1));
  // The part that is signed. `name` is both the issuer and the subject.
  const signed = sequence(serial, ecdsaWithSha256, name, validity, name, key);
  // A bit string begins with the number of its unused bits.
  const signature = der(tags.bitString, Buffer.of(0), sign('sha256', signed, privateKey));
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }),
    cert: new X509Certificate(sequence(signed, ecdsaWithSha256, signature)).toString(),
  };
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(tags.sequence, ...parts);

/** Encodes one ASN.1 DER element: its tag, its length and its content. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  // A length below 128 is one byte. A longer one follows a byte of 0x80 plus its size in bytes.
  const long = length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 128 ? [length] : long)), content]);
}
