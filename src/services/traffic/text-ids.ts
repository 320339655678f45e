/**
 * Finds long ids in text of any format, such as XML, an event stream or a sentence.
 *
 * Without a grammar, the ends of an id are unknown: in `files/order-9f2c41d07be3.pdf` it may be the
 * whole, `order-9f2c41d07be3` or `9f2c41d07be3`. So each of these is offered, the widest first.
 */
import { parsedBytesMax } from './json-body.ts';

/** `position` consists of the word before the id, and of where the id is in a wider one. */
type ReplaceId = (id: string, position: string) => string;

const lengthMin = 10;
/** A longer run of characters is a file in base64. */
const lengthMax = 4096;

/** Escapes are matched separately, so that their letters do not join the id after them. */
const widest = /\\(?:u[\da-f]{4}|[nrt])|[\w+/.~%!-]+(?:==?(?![\w+/.~%!=-]))?/gi;
const uuid = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const narrower = [
  /%[\da-f]{2}|[\w-]+/gi,
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}(?![a-z\d])|[a-z\d]+/gi,
];
/** Parts of times and of measurements are equal by chance. */
const dateOrDecimal = /^(?:\d{4}[-/]\d\d[-/]\d\d(?:T\d\d)?|-?\d+\.[\d.+-]+Z?)$/;

export function mapTextIds(text: string, replace: ReplaceId): string {
  if (text.length < lengthMin) return text;
  let label = '';
  return text.replaceAll(widest, (word) => {
    if (mayBeId(word)) return mapId(word, label, 0, replace);
    if (/^[a-z][a-z_-]{1,39}=?$/i.test(word)) label = word;
    return word;
  });
}

/**
 * One character for each byte, whatever the character set. Undefined for a very large body, and for
 * a binary one, whose format may store the lengths of its strings.
 */
export function textOfBody(body: Buffer): string | undefined {
  if (body.length > parsedBytesMax) return undefined;
  const text = body.toString('latin1');
  return /[^\t\n\r -\xff]/.test(text) ? undefined : text;
}

function mapId(id: string, position: string, depth: number, replace: ReplaceId): string {
  const replaced = replace(id, position);
  return replaced !== id || uuid.test(id) ? replaced : mapParts(id, position, depth, replace);
}

function mapParts(id: string, position: string, depth: number, replace: ReplaceId): string {
  const pattern = narrower[depth];
  if (pattern === undefined) return id;
  let count = 0;
  return id.replaceAll(pattern, (part) => {
    count += 1;
    if (part === id) return mapParts(id, position, depth + 1, replace);
    return mayBeId(part) ? mapId(part, `${position} ${depth}.${count}`, depth + 1, replace) : part;
  });
}

function mayBeId(word: string): boolean {
  if (word.length < lengthMin || word.length > lengthMax) return false;
  if (/\d/.test(word)) return !dateOrDecimal.test(word);
  if (/^(?:[a-f]+|[a-z]{20,})$/.test(word)) return true;
  // A random id may lack digits. It has more capitals than a name such as `createAccountResponse`.
  return /[a-z]/.test(word) && 4 * word.replaceAll(/[^A-Z]+/g, '').length > word.length;
}
