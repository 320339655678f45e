/**
 * `fetch` over the simulated `node:http`. The global one has sockets and timers of its own.
 *
 * A response's body is read from the message directly: web streams would take most of the time of a
 * small request.
 */
import type { ClientRequest, IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import { outside, type NodeJsHost } from './host.ts';
import { decoded } from './decoded.ts';
import type { SimulatedHttp } from './http.ts';
import { withoutTrace } from './system-error.ts';

// Programs replace these globals.
const { fetch: realFetch, Headers, Request, Response } = globalThis;

const redirectsMax = 20;
const redirects: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
/** Statuses for which a `Response` may have no body. */
const withoutBody: ReadonlySet<number> = new Set([204, 205, 304]);

type Fetch = typeof globalThis.fetch;

/** By their names in lower case. `Headers` is several times as slow. */
type HeaderMap = Map<string, string>;

interface Outgoing {
  readonly url: URL;
  readonly method: string;
  readonly headers: HeaderMap;
  readonly body: Uint8Array | string | undefined;
  readonly signal: AbortSignal | undefined;
  readonly redirect: RequestInit['redirect'];
}

export function fetchOf(http: SimulatedHttp, host: NodeJsHost): Fetch {
  const refuseOutside = (url: string): void => {
    const { protocol, hostname } = URL.parse(url) ?? {};
    if (protocol === 'https:') host.refuse(`fetch of ${url}`);
    if (hostname !== undefined && host.network.resolve(hostname) === undefined)
      host.refuse(outside(hostname));
  };
  const send = (asked: Outgoing, followed: number): Promise<Response> =>
    new Promise((resolve, reject) => {
      const { url, method, headers, body, signal, redirect } = asked;
      if (signal?.aborted === true) return reject(signal.reason as Error);
      // Options, because Node.js would take a URL apart again.
      const request: ClientRequest = http.request({
        host: url.hostname,
        port: url.port === '' ? 80 : Number(url.port),
        path: url.pathname + url.search,
        method,
        headers: inOrder(headers, url.host),
      });
      let message: IncomingMessage | undefined;
      const abort = (): void => {
        reject(signal!.reason as Error);
        request.destroy();
        message?.destroy(signal!.reason as Error);
      };
      signal?.addEventListener('abort', abort, { once: true });
      request.on('close', () => signal?.removeEventListener('abort', abort));
      request.on('error', (cause) =>
        reject(new TypeError('fetch failed', { cause: causeOf(cause) })),
      );
      request.on('response', (received) => {
        message = received;
        const { statusCode: status = 0, headers: answered } = received;
        const next = redirects.has(status) && redirect !== 'manual' ? answered.location : undefined;
        if (next === undefined)
          return resolve(new SimulatedResponse(received, url, followed > 0, host) as never);
        received.resume();
        if (redirect === 'error' || followed === redirectsMax)
          return reject(new TypeError('fetch failed', { cause: new Error('unexpected redirect') }));
        resolve(send(redirected(asked, new URL(next, url), status), followed + 1));
      });
      request.end(body);
    });
  return (input, init) => {
    // Here, because the stack does not show the caller later.
    const url = input instanceof Request ? input.url : String(input);
    if (url.startsWith('data:')) return host.await(realFetch(url));
    refuseOutside(url);
    return outgoing(input, init).then((asked) => send(asked, 0));
  };
}

/** `fetch` has an error of its own for a connection that is closed before the answer. */
const causeOf = (error: Error): Error =>
  error.message === 'socket hang up' ? closedError() : error;

const closedError = (): Error =>
  Object.assign(
    withoutTrace(() => new Error('other side closed')),
    { name: 'SocketError', code: 'UND_ERR_SOCKET' },
  );

/** Simple requests avoid the cost of a `Request` and its streams. */
async function outgoing(input: string | URL | Request, init: RequestInit = {}): Promise<Outgoing> {
  const { method = 'GET', body, signal, redirect = 'follow' } = init;
  const isSimple = body === undefined || body === null || typeof body === 'string';
  // An invalid URL or a GET with a body goes through `Request`, which throws Node's error.
  const isSound = URL.canParse(input as string) && !(body && /^(GET|HEAD)$/i.test(method));
  if (!(input instanceof Request) && isSimple && isSound) {
    const headers = headerMapOf(init.headers);
    if (typeof body === 'string' && !headers.has('content-type'))
      headers.set('content-type', 'text/plain;charset=UTF-8');
    const url = new URL(input);
    const sent = body ?? undefined;
    setUsual(headers, sent === undefined ? undefined : Buffer.byteLength(sent), method);
    const verb = method.toUpperCase();
    return { url, method: verb, headers, body: sent, signal: signal ?? undefined, redirect };
  }
  const request = new Request(input, {
    ...init,
    ...(body instanceof ReadableStream && { duplex: 'half' }),
  });
  const bytes = request.body === null ? undefined : new Uint8Array(await request.arrayBuffer());
  const headers = new Map(request.headers);
  setUsual(headers, bytes?.length, request.method);
  return {
    url: new URL(request.url),
    method: request.method,
    headers,
    body: bytes,
    signal: signal ?? request.signal,
    redirect: request.redirect,
  };
}

/** Names in lower case, and values that `Headers` would not change. */
const isPlain = ([name, value]: readonly [string, unknown]): boolean =>
  /^[a-z\d-]+$/.test(name) && typeof value === 'string' && /^[!-~](?:[ -~]*[!-~])?$/.test(value);

function headerMapOf(given: RequestInit['headers'] = {}): HeaderMap {
  const entries =
    given?.constructor === Object ? Object.entries(given as Record<string, string>) : undefined;
  return new Map(entries?.every(isPlain) === true ? entries : new Headers(given));
}

function inOrder(headers: HeaderMap, host: string): Record<string, string> {
  const sorted: Record<string, string> = {};
  for (const name of [...headers.keys()].toSorted()) sorted[name] = headers.get(name)!;
  sorted['host'] = host;
  return sorted;
}

function setUsual(headers: HeaderMap, length: number | undefined, method: string): void {
  if (!headers.has('accept')) headers.set('accept', '*/*');
  if (!headers.has('accept-encoding')) headers.set('accept-encoding', 'gzip, deflate');
  if (!headers.has('user-agent')) headers.set('user-agent', 'node');
  if (length !== undefined) headers.set('content-length', String(length));
  else if (method !== 'GET' && method !== 'HEAD') headers.set('content-length', '0');
}

/** As browsers do, a 303 and a POST that is redirected by 301 or 302 become a GET. */
function redirected(asked: Outgoing, url: URL, status: number): Outgoing {
  const becomesGet =
    status === 303 ? asked.method !== 'HEAD' : status < 303 && asked.method === 'POST';
  const headers = new Map(asked.headers);
  if (url.origin !== asked.url.origin)
    for (const name of ['authorization', 'proxy-authorization', 'cookie']) headers.delete(name);
  if (!becomesGet) return { ...asked, url, headers };
  for (const name of ['content-length', 'content-type']) headers.delete(name);
  return { ...asked, url, headers, method: 'GET', body: undefined };
}

/** The type of `Response` has properties where this class has accessors and methods. */
const Base = Response as unknown as new (
  body: null,
  init: ResponseInit,
) => Pick<Response, 'status' | 'statusText'>;

class SimulatedResponse extends Base {
  readonly #message: Readable;
  readonly #url: URL;
  readonly #isRedirected: boolean;
  readonly #causeOf: typeof tornCauseOf;
  readonly #rawHeaders: readonly string[];
  #headers: Headers | undefined;
  #isUsed = false;
  #stream: ReadableStream<Uint8Array<ArrayBuffer>> | undefined;

  constructor(message: IncomingMessage, url: URL, isRedirected: boolean, { rules }: NodeJsHost) {
    const { statusCode: status = 200, statusMessage: statusText = '', rawHeaders } = message;
    super(null, { status, statusText });
    this.#rawHeaders = rawHeaders;
    this.#message = withoutBody.has(status) ? message : decoded(message);
    this.#url = url;
    this.#isRedirected = isRedirected;
    this.#causeOf = rules.httpSemantics ? tornCauseOf : (error) => error;
    // Without this, an error that arrives before the body is read would be uncaught.
    this.#message.on('error', () => undefined);
  }

  /** Built on first use, because most callers never read the headers. */
  get headers(): Headers {
    if (this.#headers !== undefined) return this.#headers;
    const raw = this.#rawHeaders;
    const headers = new Headers();
    for (let i = 0; i < raw.length; i += 2) headers.append(raw[i]!, raw[i + 1]!);
    return (this.#headers = headers);
  }

  get url(): string {
    return this.#url.href;
  }

  get type(): string {
    return 'basic';
  }

  get redirected(): boolean {
    return this.#isRedirected;
  }

  get bodyUsed(): boolean {
    return this.#isUsed;
  }

  get body(): ReadableStream<Uint8Array<ArrayBuffer>> | null {
    if (withoutBody.has(this.status)) return null;
    this.#stream ??= Readable.toWeb(this.#message) as ReadableStream<Uint8Array<ArrayBuffer>>;
    return this.#stream;
  }

  async text(): Promise<string> {
    return new TextDecoder().decode(await this.#bytes());
  }

  async json(): Promise<unknown> {
    return JSON.parse(await this.text());
  }

  async bytes(): Promise<Uint8Array<ArrayBuffer>> {
    return new Uint8Array(await this.#bytes());
  }

  async arrayBuffer(): Promise<ArrayBuffer> {
    return (await this.bytes()).buffer;
  }

  async blob(): Promise<Blob> {
    return new Blob([await this.bytes()], { type: this.headers.get('content-type') ?? '' });
  }

  async formData(): Promise<FormData> {
    return new Response(await this.bytes(), { headers: this.headers }).formData();
  }

  /** Both copies read from the message, so each gets a part of its stream. */
  clone(): Response {
    const [one, other] = this.body?.tee() ?? [null, null];
    this.#stream = one ?? undefined;
    const { status, statusText, headers, url } = this;
    const copy = new Response(other, { status, statusText, headers });
    return Object.defineProperty(copy, 'url', { value: url });
  }

  #bytes(): Promise<Buffer> {
    if (this.#isUsed)
      return Promise.reject(new TypeError('Body is unusable: Body has already been read'));
    this.#isUsed = true;
    return this.#stream === undefined
      ? collected(this.#message, this.#causeOf)
      : collectedWeb(this.#stream);
  }
}

const tornCauseOf = (error: Error): Error => (error.message === 'aborted' ? closedError() : error);

const collected = (message: Readable, translate: typeof tornCauseOf): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const fail = (cause: Error): void => {
      const isAborted = cause.name === 'AbortError' || cause.name === 'TimeoutError';
      reject(isAborted ? cause : new TypeError('terminated', { cause: translate(cause) }));
    };
    if (message.errored !== null) return fail(message.errored);
    message.on('data', (chunk: Buffer) => chunks.push(chunk));
    message.on('end', () => resolve(chunks.length === 1 ? chunks[0]! : Buffer.concat(chunks)));
    message.on('error', fail);
  });

async function collectedWeb(stream: ReadableStream<Uint8Array>): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks);
}
