/** Creates a throwaway self-signed X.509 certificate, without openssl or a key file. */
import { generateKeyPairSync, sign, X509Certificate } from 'node:crypto';

export function selfSigned(): { readonly key: string; readonly cert: string } {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const ecdsaWithSha256 = sequence(der(6, Buffer.from('2a8648ce3d040302', 'hex')));
  const commonName = sequence(der(6, Buffer.from('550403', 'hex')), der(12, Buffer.from('dsp')));
  const name = sequence(der(0x31, commonName));
  // Connector/J checks these dates even when it verifies nothing else. The second means "never".
  const validity = sequence(
    der(23, Buffer.from('000101000000Z')),
    der(24, Buffer.from('99991231235959Z')),
  );
  const key = publicKey.export({ type: 'spki', format: 'der' });
  const serial = der(2, Buffer.of(1));
  const signed = sequence(serial, ecdsaWithSha256, name, validity, name, key);
  const signature = der(3, Buffer.of(0), sign('sha256', signed, privateKey));
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    cert: new X509Certificate(sequence(signed, ecdsaWithSha256, signature)).toString(),
  };
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts);

/** Encodes one ASN.1 DER element: its tag, its length and its content. */
function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  const long = length < 256 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...(length < 128 ? [length] : long)), content]);
}
