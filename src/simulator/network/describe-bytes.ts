/** Summarizes a part of a byte stream for the message diagram, in the words of its protocol. */
import { redactor } from '../../core/redaction/current.ts';
import { requestDescriber } from '../../network/relay/describe-request.ts';
import type { FrameDescription } from './frame-description.ts';
import type { StreamPart } from './stream-part.ts';

/** Enough for the headers of most requests, and the beginning of their bodies. */
const bytesRead = 2000;
const textCharsMax = 80;

/** For HTTP `POST /orders` and `504 Gateway Timeout` with the body, else text or a size. */
export function describeBytes({ bytes, isLast }: StreamPart): FrameDescription {
  if (bytes.length === 0 && isLast) return { kind: 'end', text: '' };
  const text = redactor().text(Buffer.from(bytes.subarray(0, bytesRead)).toString('utf8'));
  const [, method, target, status] =
    /^(?:([A-Z]+) (\S+) HTTP\/1\.\d|HTTP\/1\.\d (.*))\r\n/.exec(text) ?? [];
  const kind = status ?? (method && `${method} ${target}`);
  if (kind === undefined) return { kind: 'bytes', text: shown(text, bytes.length) };
  const end = text.indexOf('\r\n\r\n');
  const [head, body] = end === -1 ? [text, ''] : [text.slice(0, end), text.slice(end + 4)];
  const isChunked = /\r\ntransfer-encoding: chunked/i.test(head);
  return { kind: short(kind), text: shown(isChunked ? joined(body) : body, bytes.length) };
}

/** A statement without its literals, or else a size. */
export function describePrivateBytes({ bytes, isLast }: StreamPart): FrameDescription {
  if (bytes.length === 0 && isLast) return { kind: 'end', text: '' };
  return { kind: 'bytes', text: requestDescriber()(bytes) ?? `${bytes.length} bytes` };
}

/** The body without the sizes of its chunks. */
const joined = (body: string): string =>
  body.replaceAll(/(?:^|\r\n)[0-9a-f]+\r\n/gi, '').replace(/\r\n$/, '');

/** Printable text as it is; anything else by its size. */
function shown(text: string, size: number): string {
  const line = text.trim();
  // oxlint-disable-next-line no-control-regex -- these are what makes a text binary
  return /[\u0000-\u0008\u000e-\u001f\ufffd]/.test(line) ? `${size} bytes` : short(line);
}

const short = (text: string): string =>
  text.length > textCharsMax ? `${text.slice(0, textCharsMax)}…` : text;
