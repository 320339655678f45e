/**
 * Builds a ClientHello for TLS 1.3 (RFC 8446, section 4.1.2) and 1.2, to probe TLS servers. A
 * server responds with a ServerHello, or with an alert if it supports none of the parameters. The
 * handshake is never completed, so the random value and the key need not be secret.
 */

export function clientHello(): Uint8Array {
  const extensions = [
    extension(10, vector(2, hex('001d 0017 0018'))), // supported_groups: x25519, P-256, P-384
    extension(11, vector(1, hex('00'))), // ec_point_formats: uncompressed
    // signature_algorithms: ECDSA, Ed25519, RSA-PSS, RSA PKCS #1
    extension(13, vector(2, hex('0403 0503 0807 0804 0805 0401 0501'))),
    extension(43, vector(1, hex('0304 0303'))), // supported_versions: 1.3, 1.2
    extension(51, vector(2, hex('001d'), vector(2, x25519BasePoint))), // key_share
  ];
  const body = vector(
    3,
    hex('0303'), // The legacy version, 1.2.
    Buffer.alloc(32, 'dsp-probe'), // The random value.
    vector(1), // No session to resume.
    // The suites of 1.3, ECDHE with AES-GCM for 1.2, and the signal for secure renegotiation.
    vector(2, hex('1301 1302 1303 c02b c02c c02f c030 00ff')),
    vector(1, hex('00')), // No compression.
    vector(2, ...extensions),
  );
  const handshakeRecord = hex('16 0301');
  const typeClientHello = hex('01');
  return Buffer.concat([handshakeRecord, vector(2, typeClientHello, body)]);
}

const hex = (digits: string): Buffer => Buffer.from(digits.replaceAll(' ', ''), 'hex');

/** Serves as the client's public key, since it is a valid point of the curve. */
const x25519BasePoint = Buffer.concat([Buffer.of(9)], 32);

const extension = (type: number, data: Buffer): Buffer =>
  Buffer.concat([Buffer.of(0, type), vector(2, data)]);

/** The parts, preceded by their length in `lengthBytes` bytes. */
function vector(lengthBytes: number, ...parts: readonly Buffer[]): Buffer {
  const all = Buffer.concat([Buffer.alloc(lengthBytes), ...parts]);
  all.writeUIntBE(all.length - lengthBytes, 0, lengthBytes);
  return all;
}
