/** Summarizes one part of a byte stream, for the message diagram and for lists of faults. */
import { HTTPParser } from 'http-parser-js';
import { redactor } from '../../redaction/current.ts';
import { briefOf } from '../../wire/brief.ts';
import { isBinary } from '../../wire/protocols/common/literals.ts';
import type { FrameDescription } from './frame-description.ts';
import type { StreamPart } from './stream-part.ts';

/**
 * How many leading bytes are examined: enough for the headers of most requests, and the beginning
 * of their bodies.
 */
const bytesRead = 2000;
const textCharsMax = 80;

/**
 * Describes HTTP by its first line (`POST /orders`, `504 Gateway Timeout`) and body, and other
 * bytes by their text or size. With `isPrivate` the bytes may hold a password, so they are
 * described without their values.
 */
export function describeBytes(part: StreamPart, isPrivate: boolean): FrameDescription {
  const { bytes, isLast } = part;
  const size = `${bytes.length} bytes`;
  if (bytes.length === 0 && isLast) return { kind: 'end', text: '' };
  if (isPrivate) return { kind: 'bytes', text: briefOfChunk(part) || size };
  const { kind, text } = parseHttpStart(bytes) ?? {
    kind: 'bytes',
    text: startOf(bytes).toString(),
  };
  return { kind: redactedSummary(kind), text: isBinary(text, true) ? size : redactedSummary(text) };
}

/** A request in a few words, without its values. */
export function summarizeRequestPart(part: StreamPart): string {
  const http = parseHttpStart(part.bytes);
  return http ? briefOf('http', http.kind) : briefOfChunk(part) || firstWord(part.bytes);
}

/** Describes bytes of an unknown protocol by their first word if they are text, else by size. */
export const firstWord = (bytes: Uint8Array): string =>
  /^[a-z]{2,20}(?=\s)/i.exec(startOf(bytes).toString('latin1'))?.[0] ?? `${bytes.length} bytes`;

/**
 * Summarizes the first requests in a part, without their values. It relies on `chunk`, the result
 * of parsing the part's protocol, which exists only on connections that dsp parses.
 */
function briefOfChunk({ chunk }: StreamPart): string | undefined {
  const first = chunk?.requests.slice(0, 20) ?? [];
  const briefs = first.map(({ exchange }) => briefOf(exchange.protocol, exchange.text));
  return truncate(briefs.join('; ')) || chunk?.brief?.();
}

/**
 * Parses the start of an HTTP message. The wire layer's reader cannot be used here, because it
 * needs the whole connection.
 */
function parseHttpStart(bytes: Uint8Array): FrameDescription | undefined {
  const start = startOf(bytes);
  const isResponse = start.toString('latin1', 0, 5) === 'HTTP/';
  if (!isResponse && !start.includes(' HTTP/1.')) return undefined;
  const parser = new HTTPParser(isResponse ? 'RESPONSE' : 'REQUEST');
  let kind = '';
  let text = '';
  parser[HTTPParser.kOnHeadersComplete] = ({ method, url, statusCode, statusMessage }) => {
    kind ||= isResponse ? `${statusCode} ${statusMessage}` : `${HTTPParser.methods[method]} ${url}`;
  };
  parser[HTTPParser.kOnBody] = (body, _, length) => {
    // With a negative length, the parser could loop forever.
    if (!(length >= 0)) throw new RangeError('invalid length');
    text += body.toString();
  };
  try {
    parser.execute(start);
    // If the headers were cut off, a blank line ends them, so that the first line is reported.
    if (kind === '') parser.execute(Buffer.from('\r\n\r\n'));
  } catch {
    // What was read until then is enough for a summary.
  }
  return kind === '' ? undefined : { kind, text };
}

const startOf = (bytes: Uint8Array): Buffer => Buffer.from(bytes.subarray(0, bytesRead));

const redactedSummary = (text: string): string => truncate(redactor().text(text).trim());

const truncate = (text: string): string =>
  text.length > textCharsMax ? `${text.slice(0, textCharsMax)}…` : text;
