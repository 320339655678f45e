/**
 * Reads requests and responses of HTTP/1.1, and reports them to a listener. Of the headers, only
 * the id of the workload's action that caused the call, and a digest of idempotency keys, are kept.
 *
 * If the listener has an `injector`, the reader also carries out injected errors. It either
 * withholds the request and responds itself, or lets the request pass and replaces the response
 * (`isAfter`).
 */
import { HTTPParser, type OnHeadersCompleteParser } from 'http-parser-js';
import { present } from '../../../core/data/present.ts';
import { actionOfTraceparent } from '../../../sql/tags.ts';
import {
  type Injection,
  type ReaderListener,
  type ProtocolReader,
  type WireResult,
  Unreadable,
} from '../common/reader.ts';
import { CallHasher, idempotencyOf } from './call-identity.ts';
import { isBinary, truncateAtWord } from '../common/literals.ts';
import { Queue } from '../common/queue.ts';

type Head = Parameters<OnHeadersCompleteParser>[0];

const bodyBytesMax = 1000;
const targetCharsMax = 1000;

/** A request that awaits its response. */
interface Pending {
  readonly method: string;
  /** Reports the result to the listener. Undefined if that was done early. */
  finish?: ((result: WireResult) => void) | undefined;
  /** The error that will replace a successful response. */
  injection?: Injection;
}

export class HttpReader implements ProtocolReader {
  readonly #listener: ReaderListener;
  readonly #pending = new Queue<Pending>();
  readonly #client = new MessageParser('REQUEST', () => this.#reportRequest(true));
  readonly #server = new MessageParser(
    'RESPONSE',
    () => this.#reportResponse(),
    (head) => this.#onResponseHead(head),
  );

  static canStartWith(text: string): boolean {
    return HTTPParser.methods.some((method) => text.startsWith(`${method} `.slice(0, text.length)));
  }

  constructor(listener: ReaderListener) {
    this.#listener = listener;
    this.#client.shouldHash = listener.identifiesCalls;
  }

  fromClient(bytes: Buffer): void {
    this.#client.add(bytes);
  }

  fromServer(bytes: Buffer): void {
    this.#server.add(bytes);
  }

  /**
   * The offset in one side's stream at which its incomplete message begins. The caller may delay
   * forwarding the bytes from there on until the message is complete. Undefined if it must forward
   * them now, because a delay could block the connection.
   */
  holdFrom(isClient: boolean): number | undefined {
    const { start, head, isInBody, isReported } = isClient ? this.#client : this.#server;
    if (!isInBody) return start;
    if (!isClient || isReported) return undefined;
    // Only a request body of known length is sure to arrive without a reply from the peer.
    const isBodyDue = head && headerOf(head, 'content-length') && !headerOf(head, 'expect');
    return isBodyDue ? start : undefined;
  }

  closed(): void {
    this.#server.end();
  }

  /** Reports the current request, unless that was done already, and may inject an error into it. */
  #reportRequest(isComplete = false): void {
    const { head, body, start, offset, hasher, isReported } = this.#client;
    if (head === undefined || isReported) return;
    this.#client.isReported = true;
    this.#client.hasher = undefined;
    const method = HTTPParser.methods[head.method]!;
    // Drop the scheme and host: a request to a proxy names the whole URL, which may have a
    // password.
    const text = `${method} ${truncateAtWord(head.url.replace(/^\w+:\/\/[^/]*/, '') || '/', targetCharsMax)}`;
    const id = headerOf(head, 'x-dsp-action');
    const action = /^\d{1,15}$/.test(id)
      ? Number(id)
      : actionOfTraceparent(headerOf(head, 'traceparent'));
    const idempotency = idempotencyOf(head.headers);
    const sent = { text, parameters: body ? [body] : [], ...present({ action, idempotency }) };
    const finish = this.#listener.onRequest(sent, offset, hasher?.finish());
    const pending: Pending = { method, finish };
    this.#pending.push(pending);
    const { injector } = this.#listener;
    // An error is injected only if no earlier request still awaits its response.
    const mayFail = isComplete && pending === this.#pending.first && method !== 'CONNECT';
    const injection = mayFail ? injector?.decide(start) : undefined;
    if (injection?.isAfter) pending.injection = injection;
    else if (injection) {
      // Drop this request and all later bytes. The forged response has `Connection: close`, after
      // which a real server would process no further request.
      injector!.requests.replace(start, Infinity);
      injection.respond();
    }
  }

  /**
   * Called when a response's headers are complete. Replaces the response if an injected error is
   * due, and returns whether a body follows.
   */
  #onResponseHead({ statusCode }: Head): boolean {
    if (statusCode < 200) return false;
    // A server may respond before the request is complete, as with 413.
    if (this.#pending.first === undefined) this.#reportRequest();
    const { first, last } = this.#pending;
    // The error replaces all further bytes of the server, so it would also drop the responses to
    // later, pipelined requests.
    const isOnlyPending = first === last;
    // The error is injected without waiting for the body, which may be an endless stream.
    if (first?.injection && isOnlyPending && statusCode < 300) {
      first.injection.replaceReply(this.#server.start, Infinity, statusCode);
      first.finish!({ text: `${statusCode}` });
      first.finish = undefined;
    }
    const isEmpty = statusCode === 204 || statusCode === 304 || this.#isTunnel(statusCode);
    return !isEmpty && this.#pending.first?.method !== 'HEAD';
  }

  /** Whether the response switches the connection to another protocol. */
  #isTunnel(status: number): boolean {
    return status === 101 || (this.#pending.first?.method === 'CONNECT' && status < 300);
  }

  #reportResponse(): void {
    const { head, body } = this.#server;
    const status = head!.statusCode;
    if (status < 200 && status !== 101) return;
    const isTunnel = this.#isTunnel(status);
    this.#pending.shift()?.finish?.({ text: `${status} ${body}`.trim(), isError: status >= 400 });
    if (isTunnel)
      throw new Unreadable(headerOf(head!, 'upgrade') === 'h2c' ? 'HTTP/2' : 'an unknown protocol');
  }
}

function headerOf({ headers }: Head, name: string): string {
  for (let i = 0; i < headers.length; i += 2)
    if (headers[i]!.toLowerCase() === name) return headers[i + 1]!;
  return '';
}

/**
 * Chunks are fed to the parser in slices of this size, because it counts all of a chunk towards its
 * limit for headers.
 */
const sliceBytes = 8192;

/** Parses the messages of one direction. */
class MessageParser {
  head: Head | undefined;
  /** Where the current message begins. */
  start = 0;
  isInBody = false;
  /** Whether the listener has received the request of `head`. Responses do not use it. */
  isReported = false;
  /** Says whether to compute a digest of the next message, for which `hasher` is then created. */
  shouldHash: (() => boolean) | undefined;
  hasher: CallHasher | undefined;
  /** The type adds the fields that the library's declarations leave out. */
  readonly #parser: InstanceType<typeof HTTPParser> & {
    offset?: number;
    line?: string;
    trailers?: string[];
    isChunked?: boolean;
  };
  /** The start of the current body. `#bodyBytes` counts all of it. */
  readonly #body = Buffer.alloc(bodyBytesMax);
  #bodyBytes = 0;
  /** The number of bytes before the slice that is being parsed. */
  #bytesBefore = 0;

  constructor(
    type: 'REQUEST' | 'RESPONSE',
    complete: () => void,
    hasBody?: (head: Head) => boolean,
  ) {
    this.#parser = new HTTPParser(type);
    this.#parser[HTTPParser.kOnMessageComplete] = () => {
      complete();
      this.start = this.offset;
      this.isInBody = false;
    };
    this.#parser[HTTPParser.kOnHeadersComplete] = (head) => {
      this.head = head;
      this.isReported = false;
      if (this.shouldHash?.()) this.hasher = new CallHasher(head.method, head.url, head.headers);
      this.isInBody = true;
      this.#bodyBytes = 0;
      // The library fails to see a chunked body in two cases: with `gzip, chunked`, and in a
      // request that also offers a protocol upgrade, as Java's HTTP client sends it.
      this.#parser.isChunked = /chunked$/i.test(headerOf(head, 'transfer-encoding'));
      // Returning 1 makes the parser expect no body.
      return hasBody?.(head) === false ? 1 : 0;
    };
    this.#parser[HTTPParser.kOnBody] = (chunk, _, length) => {
      // The parser would go backwards, and could loop forever.
      if (!Number.isInteger(length) || length < 0) throw new Unreadable();
      if (this.#bodyBytes < bodyBytesMax) chunk.copy(this.#body, this.#bodyBytes);
      this.#bodyBytes += length;
      this.hasher?.add(chunk);
    };
  }

  get offset(): number {
    return this.#bytesBefore + (this.#parser.offset ?? 0);
  }

  get body(): string {
    const text = this.#body.toString('utf8', 0, this.#bodyBytes);
    const isCut = this.#bodyBytes > bodyBytesMax;
    if (isBinary(text, isCut)) return `(${this.#bodyBytes} bytes)`;
    return isCut ? truncateAtWord(text, text.length - 1) : text;
  }

  add(bytes: Buffer): void {
    const parser = this.#parser;
    for (let position = 0; position < bytes.length;) {
      this.#bytesBefore = this.offset;
      const read = parser.execute(bytes.subarray(position, position + sliceBytes));
      // The parser itself does not limit a chunk's size line or the trailers.
      const isTooLong = parser.line!.length > parser.maxHeaderSize || parser.trailers!.length > 200;
      if (typeof read !== 'number' || isTooLong) throw new Unreadable();
      position += read;
    }
  }

  end(): void {
    this.#parser.finish();
  }
}
