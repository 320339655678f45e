/** Decodes PostgreSQL's binary values into the literals that their text format would give. */
import { float32Text, literalOf, padded, stringLiteralOf, timeText } from '../common/literals.ts';

export const boolType = 16;

/** By the OID of the type. Strings, enums and `json` are the same in both formats. */
const decoders = new Map<number | undefined, (bytes: Buffer) => string>([
  [boolType, (bytes) => String(bytes.readUInt8() !== 0)],
  [17, (bytea) => literalOf(bytea)],
  [20, (int8) => String(int8.readBigInt64BE())],
  [21, (int2) => String(int2.readInt16BE())],
  [23, (int4) => String(int4.readInt32BE())],
  [26, (oid) => String(oid.readUInt32BE())],
  [700, (float4) => numberLiteral(float32Text(float4.readFloatBE()))],
  [701, (float8) => numberLiteral(String(float8.readDoubleBE()))],
  [1082, (date) => `'${dateText(date.readInt32BE())}'`],
  [1083, (time) => `'${timeText(Number(time.readBigInt64BE()))}'`],
  [1114, (timestamp) => `'${timestampText(timestamp, '')}'`],
  [1184, (timestamptz) => `'${timestampText(timestamptz, '+00')}'`],
  [1186, (interval) => `'${intervalText(interval)}'`],
  [1700, (numeric) => numberLiteral(numericText(numeric))],
  [
    2950,
    (uuid) =>
      `'${uuid.toString('hex', 0, 16).replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')}'`,
  ],
  [3802, (jsonb) => literalOf(jsonb.subarray(1))],
]);

export function binaryLiteral(type: number | undefined, bytes: Buffer): string {
  try {
    return decoders.get(type)?.(bytes) ?? arrayLiteral(bytes) ?? literalOf(bytes);
  } catch {
    // The server will reject a malformed value, but the connection stays readable.
    return `(${bytes.length} bytes)`;
  }
}

const numberLiteral = (text: string): string =>
  /^[-\d.]{1,80}$/.test(text) ? text : stringLiteralOf(text);

const usPerDay = 86_400_000_000n;

function dateText(daysSince2000: number): string {
  const date = new Date(Date.UTC(2000, 0, 1 + daysSince2000));
  if (Number.isNaN(date.getTime())) return daysSince2000 < 0 ? '-infinity' : 'infinity';
  return date.toISOString().split('T')[0]!;
}

function timestampText(bytes: Buffer, zone: string): string {
  const us = bytes.readBigInt64BE();
  const ofDay = ((us % usPerDay) + usPerDay) % usPerDay;
  const date = dateText(Number((us - ofDay) / usPerDay));
  return date.endsWith('infinity') ? date : `${date} ${timeText(Number(ofDay))}${zone}`;
}

/** An interval is microseconds (8 bytes), days (4) and months (4). */
function intervalText(bytes: Buffer): string {
  const days = bytes.readInt32BE(8);
  const months = bytes.readInt32BE(12);
  const time = timeText(Number(bytes.readBigInt64BE()));
  return [months && `${months} mons`, days && `${days} days`, time].filter(Boolean).join(' ');
}

/** By the first byte of a numeric's sign field. There, 0x40 means a negative number. */
const specialNumerics: Readonly<Record<number, string>> = {
  0xc0: 'NaN',
  0xd0: 'Infinity',
  0xf0: '-Infinity',
};

/**
 * Formats a NUMERIC. Its header has four 16-bit fields: the number of digits, the weight, the sign
 * and the scale (the number of decimals). The 16-bit digits follow. They are in base 10,000, and
 * `weight` is the exponent of the first: 12345.6 is [1, 2345, 6000] with weight 1.
 */
function numericText(bytes: Buffer): string {
  const count = bytes.readUInt16BE();
  const weight = bytes.readInt16BE(2);
  const scale = bytes.readUInt16BE(6);
  const digits = (from: number, length: number): string =>
    Array.from({ length: Math.min(length, elementsMax) }, (_, i) =>
      padded(from + i >= 0 && from + i < count ? bytes.readUInt16BE(8 + 2 * (from + i)) : 0, 4),
    ).join('');
  const whole = digits(0, weight + 1).replace(/^0+/, '') || '0';
  const fraction = scale > 0 ? `.${digits(weight + 1, Math.ceil(scale / 4)).slice(0, scale)}` : '';
  return specialNumerics[bytes[4]!] ?? `${bytes[4] === 0x40 ? '-' : ''}${whole}${fraction}`;
}

/** Bounds the work on one value. A literal is truncated before it shows this many. */
const elementsMax = 128;

/**
 * Formats an array, or returns undefined if the bytes are not one. It is recognised by its header,
 * since an enum's array has another OID in each database.
 *
 * The header has three 32-bit fields: the number of dimensions (at most 6), a has-NULL flag and the
 * elements' type. Then each dimension has 8 bytes, its length and lower bound. Each element is a
 * 32-bit size, negative for NULL, and its bytes.
 */
function arrayLiteral(bytes: Buffer): string | undefined {
  if (bytes.length < 12 || bytes.readUInt32BE() > 6 || bytes.readUInt32BE(4) > 1) return undefined;
  const dimensions = bytes.readUInt32BE();
  const type = bytes.readInt32BE(8);
  if (dimensions === 0) return bytes.length === 12 ? "'{}'" : undefined;
  const decode = decoders.get(type) ?? literalOf;
  let position = 12 + 8 * dimensions;
  let itemsRead = 0;
  const element = (): string => {
    const size = bytes.readInt32BE(position);
    position += 4;
    const literal = size < 0 ? 'NULL' : decode(bytes.subarray(position, (position += size)));
    if (!literal.startsWith("'")) return literal;
    // Inside an array, a string has double quotes, and only if it would be ambiguous without them.
    const text = literal.slice(1, -1).replaceAll("''", "'");
    return /[\s,"{}\\]|^(?:null)?$/i.test(text) ? JSON.stringify(text) : text;
  };
  const list = (depth: number): string => {
    const items: string[] = [];
    while (items.length < bytes.readInt32BE(12 + 8 * depth) && itemsRead++ < elementsMax)
      items.push(depth + 1 < dimensions ? list(depth + 1) : element());
    return `{${items.join(',')}}`;
  };
  return stringLiteralOf(list(0));
}
