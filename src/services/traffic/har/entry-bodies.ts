/** Restores the bytes of a HAR entry's bodies, and notices when a request's body is incomplete. */
import { fields } from '../../../core/data/fields.ts';
import { trafficBodyBytesMax } from '../bodies.ts';
import { isReadMethod } from '../kept-headers.ts';
import { headerOf } from '../messages.ts';
import { type EntryHead, type HarFields, objectsIn, stringIn } from './entry-head.ts';
import type { HarSource } from './source.ts';

type Attachments = Pick<HarSource, 'attachment'>;

export interface RequestBody {
  readonly body: Buffer;
  /** Whether the file has the original bytes, rather than a decompressed and decoded string. */
  readonly isVerbatim: boolean;
  readonly isIncomplete: boolean;
}

/** Browsers cut off only large bodies. A small one that is too short was edited by hand. */
const truncatedBytesMin = 2 ** 16;

export const postDataOf = (entry: HarFields): HarFields =>
  fields(fields(entry['request'])['postData']);

export const responseContentOf = (entry: HarFields): HarFields =>
  fields(fields(entry['response'])['content']);

/** Playwright's attachment, which its older versions call `_sha1`. */
export const attachmentNameOf = (holder: HarFields): string =>
  stringIn(holder['_file'] ?? holder['_sha1']);

export function responseBodyOf(entry: HarFields, files: Attachments): Buffer {
  const content = responseContentOf(entry);
  return verbatimBytesOf(content, files) ?? Buffer.from(stringIn(content['text']));
}

/** No tool saves the body of a redirect, and a replay does not need it. */
export function omitsResponseBody(entry: HarFields, { request, response }: EntryHead): boolean {
  const content = responseContentOf(entry);
  const isSaved = stringIn(content['text']) !== '' || attachmentNameOf(content) !== '';
  const isRedirect = response.status >= 300 && response.status < 400;
  // Playwright has no size for a body that it was too late to fetch.
  const sizes = [stringIn(content['size']), headerOf(response, 'content-length')];
  const hadBody = sizes.some((size) => Number(size) > 0);
  return !isSaved && !isRedirect && request.method !== 'HEAD' && hadBody;
}

export function requestBodyOf(
  entry: HarFields,
  { request }: EntryHead,
  files: Attachments,
): RequestBody {
  const postData = postDataOf(entry);
  const type = headerOf(request, 'content-type') ?? '';
  const sentLength = Number(headerOf(request, 'content-length') ?? Number.NaN);
  const size =
    sentLength >= 0 ? sentLength : Number(stringIn(fields(entry['request'])['bodySize']));
  const verbatim = verbatimBytesOf(postData, files) ?? unmarkedBase64Of(postData, type, size);
  const text = withoutUploadHeaders(stringIn(postData['text'])) || formOf(postData, type, size);
  const body = verbatim ?? encoded(text, size);
  const result = { body, isVerbatim: verbatim !== undefined };
  // `HarWriter` marks incomplete bodies explicitly.
  if (postData['_incomplete'] === true) return { ...result, isIncomplete: true };
  if (body.length === size && size > 0) return { ...result, isIncomplete: false };
  if (body.length === 0) {
    // Safari has neither a length nor a body for a form that was redirected.
    const isUnknown = size !== 0 && /^application\/x-www-form/i.test(type);
    const isForm = isUnknown || (/^multipart\//i.test(type) && sentLength !== 0);
    const hadBody = size > 0 || isForm || attachmentNameOf(postData) !== '';
    // A redirect turns a POST into a GET, for which some tools still list the type of the form.
    return { ...result, isIncomplete: hadBody && !isReadMethod(request.method) };
  }
  const isCutOff = size > body.length && size > truncatedBytesMin;
  const hasLostBytes = verbatim === undefined && text.includes('\ufffd');
  return { ...result, isIncomplete: isCutOff || hasLostBytes };
}

/** Whether a multipart body names a file and has nothing in it, as Chromium and Safari save it. */
export function hasEmptyUpload({ request }: EntryHead, body: Buffer): boolean {
  const boundary = boundaryOf(headerOf(request, 'content-type') ?? '');
  // If the length is the one that was sent, the file was empty.
  if (boundary === undefined || headerOf(request, 'content-length') === `${body.length}`)
    return false;
  return body
    .toString('latin1')
    .split(`--${boundary}`)
    .some((part) => {
      const headEnd = part.indexOf('\r\n\r\n');
      return headEnd >= part.length - 6 && /filename="[^"]/i.test(part.slice(0, headEnd));
    });
}

function verbatimBytesOf(holder: HarFields, files: Attachments): Buffer | undefined {
  const name = attachmentNameOf(holder);
  if (name !== '') {
    const attachment = files.attachment(name);
    const isReadable = attachment !== undefined && attachment.size <= trafficBodyBytesMax;
    return isReadable ? attachment.read() : Buffer.alloc(0);
  }
  const isBase64 = (holder['encoding'] ?? holder['_encoding']) === 'base64';
  return isBase64 ? Buffer.from(stringIn(holder['text']), 'base64') : undefined;
}

/**
 * HAR cannot mark a request's bytes as base64, so Charles and others use it without saying so. The
 * length that was sent separates that from a client that did send base64.
 */
function unmarkedBase64Of(postData: HarFields, type: string, size: number): Buffer | undefined {
  const text = stringIn(postData['text']);
  if (text !== '') {
    const bytes = text.length > size ? bytesOfBase64(text) : undefined;
    return bytes?.length === size ? bytes : undefined;
  }
  const boundary = boundaryOf(type);
  const params = objectsIn(postData['params']);
  if (boundary === undefined || params.length === 0) return undefined;
  const literal = multipartOf(params, boundary);
  const withBinaries = multipartOf(params, boundary, isBinaryFile);
  const withFiles = multipartOf(params, boundary, ({ fileName }) => typeof fileName === 'string');
  // The parts may have had further headers. If no length fits, the types of the files decide.
  const body =
    [literal, withBinaries, withFiles].find(({ length }) => length === size) ?? withBinaries;
  return body.length === literal.length ? undefined : body;
}

const isBinaryFile = ({ fileName, contentType }: HarFields): boolean =>
  typeof fileName === 'string' && !/^(?:text\/|$)/i.test(stringIn(contentType));

function bytesOfBase64(text: string): Buffer | undefined {
  const bytes = Buffer.from(text, 'base64');
  return bytes.toString('base64') === text.replaceAll(/[\r\n]/g, '') ? bytes : undefined;
}

function multipartOf(
  params: readonly HarFields[],
  boundary: string,
  mayBeBase64?: (param: HarFields) => boolean,
): Buffer {
  const parts = params.flatMap((param) => {
    const value = stringIn(param['value']);
    const decoded = mayBeBase64?.(param) ? bytesOfBase64(value) : undefined;
    const head = `--${boundary}\r\n${partOf({ ...param, value: '' })}`;
    return [Buffer.from(head), decoded ?? Buffer.from(value), Buffer.from('\r\n')];
  });
  return Buffer.concat([...parts, Buffer.from(`--${boundary}--\r\n`)]);
}

/** Older versions of Firefox put two headers in front of a form. */
const withoutUploadHeaders = (text: string): string =>
  text.replace(/^Content-Type: [^\r\n]+\r\nContent-Length: \d+\r\n\r\n/, '');

/**
 * A HAR file does not say how a body became text. mitmproxy and Firefox may write one character for
 * each byte, and mitmproxy writes a byte that is not UTF-8 as a lone surrogate. The length of the
 * body that was sent tells these apart.
 */
function encoded(text: string, size: number): Buffer {
  if (text.length === size && !/[\u0100-\uffff]/.test(text)) return Buffer.from(text, 'latin1');
  // The odd pieces are the surrogates, whose low byte is the one that they stand for.
  const pieces = text.split(/([\udc80-\udcff]+)/u);
  return Buffer.concat(pieces.map((piece, at) => Buffer.from(piece, at % 2 ? 'latin1' : 'utf8')));
}

/** Builds the body of a form that the file has only as `params`. */
function formOf(postData: HarFields, type: string, size: number): string {
  const params = objectsIn(postData['params']);
  if (params.length === 0) return '';
  const boundary = boundaryOf(type);
  if (boundary !== undefined)
    return `${params.map((param) => `--${boundary}\r\n${partOf(param)}\r\n`).join('')}--${boundary}--\r\n`;
  if (/^multipart\//i.test(type)) return '';
  const pairs = params.map(({ name, value }): [string, string] => [
    stringIn(name),
    stringIn(value),
  ]);
  // Some tools decode the parameters and some do not.
  const asGiven = pairs.map((pair) => pair.join('=')).join('&');
  return asGiven.length === size && /^[!-~]*$/.test(asGiven)
    ? asGiven
    : String(new URLSearchParams(pairs));
}

function partOf({ name, value, fileName, contentType }: HarFields): string {
  const quoted = (word: unknown): string => `"${stringIn(word).replaceAll(/["\r\n]/g, encodeURI)}"`;
  const file = typeof fileName === 'string' ? `; filename=${quoted(fileName)}` : '';
  const type = contentType ? `\r\nContent-Type: ${stringIn(contentType)}` : '';
  return `Content-Disposition: form-data; name=${quoted(name)}${file}${type}\r\n\r\n${stringIn(value)}`;
}

const boundaryOf = (type: string): string | undefined =>
  /^multipart\/.*?\bboundary="?([^";]+)/i.exec(type)?.[1];
