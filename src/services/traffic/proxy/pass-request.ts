/** Passes one request of the recorder's client to the service, and the response back. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { connect } from 'node:net';
import type { Duplex } from 'node:stream';
import { isLoopbackName } from '../../../core/host/http.ts';
import type { Address } from '../../../core/seams/system.ts';
import { ResponseCollector, trafficBodyBytesMax, trafficBodyMegabytesMax } from '../bodies.ts';
import {
  headerPairsOf,
  isReadMethod,
  keptRequestHeaders,
  unconditional,
  withoutCacheHeaders,
  withoutConnectionHeaders,
} from '../kept-headers.ts';
import { type HeaderPair, headerOf, type TrafficEntry, type TrafficRequest } from '../messages.ts';
import { openRequest } from '../send.ts';
import { skipReasons, whySkipped } from '../skipping.ts';

export type HostAndPort = Pick<Address, 'host' | 'port'>;

export interface ProxiedService {
  readonly upstream: HostAndPort;
  /** The addresses by which the service may name itself in a redirect. */
  readonly ownAddresses: readonly HostAndPort[];
  /** Aborts to cut all connections to the service. */
  readonly closed: AbortSignal;
}

export interface ProxiedCall {
  /** With the headers as the client sent them. */
  readonly request: TrafficRequest;
  /** The remainder of a body that exceeds the limit. */
  readonly rest: IncomingMessage | undefined;
  readonly client: ServerResponse;
}

/** The entry, or why there is none. */
export type PassResult = TrafficEntry | { readonly why: string };

/**
 * Reads a request before it gets its turn, so that a slow client delays no other. Resolves to
 * undefined if the client leaves first.
 */
export function readProxiedCall(
  incoming: IncomingMessage,
  client: ServerResponse,
): Promise<ProxiedCall | undefined> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let length = 0;
    const finish = (rest?: IncomingMessage): void => {
      incoming.off('data', onData).off('end', finish);
      const headers = headerPairsOf(incoming.rawHeaders);
      const head = { method: incoming.method!, target: incoming.url!, headers };
      resolve({ request: { ...head, body: Buffer.concat(chunks.splice(0)) }, rest, client });
    };
    const onData = (chunk: Buffer): void => {
      chunks.push(chunk);
      length += chunk.length;
      if (length > trafficBodyBytesMax) finish(incoming.pause());
    };
    incoming.on('data', onData).on('end', finish);
    incoming.on('error', () => resolve(undefined));
  });
}

/** Resolves when the response has ended, or as soon as it is known to be an event stream. */
export function passRequest(service: ProxiedService, call: ProxiedCall): Promise<PassResult> {
  const { request, rest, client } = call;
  const { method, body } = request;
  // A write whose client has left would have reached the service, so it continues.
  const isAbandonable = isReadMethod(method) || rest !== undefined;
  if (service.closed.aborted || (isAbandonable && client.destroyed))
    return Promise.resolve({ why: skipReasons.noResponse });
  return new Promise((resolve) => {
    // A browser may have cached a page before this recording, whose tokens it would then lack.
    const isBrowser = headerOf(request, 'sec-fetch-site') !== undefined;
    const headers = isBrowser ? withoutCacheHeaders(method, request.headers) : request.headers;
    const declared = headerOf(request, 'content-length');
    const wholeLength = declared === undefined ? undefined : Number(declared);
    const length = rest === undefined ? body.length : wholeLength;
    const outgoing = openRequest(service.upstream, { ...request, headers }, length);
    const cut = (): void => void outgoing.destroy();
    const onBroken = (): void => {
      if (client.headersSent) client.destroy();
      else respondWithText(client, 502, 'the service did not respond');
      resolve({ why: skipReasons.noResponse });
    };
    service.closed.addEventListener('abort', cut);
    if (isAbandonable) client.on('close', cut);
    // An error is followed by `close`, or by an error of the response.
    outgoing.on('error', () => {}).on('close', onBroken);
    outgoing.on('close', () => service.closed.removeEventListener('abort', cut));
    outgoing.on('response', (message) => {
      if (message.statusCode! < 200) return cut();
      outgoing.off('close', onBroken);
      passResponse(service, call, message.on('error', onBroken), resolve);
    });
    if (rest === undefined) return void outgoing.end(body);
    outgoing.write(body);
    rest.pipe(outgoing);
  });
}

function passResponse(
  { ownAddresses }: ProxiedService,
  { request, rest, client }: ProxiedCall,
  message: IncomingMessage,
  resolve: (result: PassResult) => void,
): void {
  const head = { status: message.statusCode!, headers: headerPairsOf(message.rawHeaders) };
  const forClient = withoutConnectionHeaders(head.headers).map(([name, value]): HeaderPair => [
    name,
    name === 'location' ? throughProxy(value, ownAddresses) : value,
  ]);
  client.writeHead(head.status, forClient.flat());
  const why =
    rest === undefined
      ? whySkipped(request, head)
      : `requests of more than ${trafficBodyMegabytesMax} MB`;
  if (why === skipReasons.eventStream) {
    client.flushHeaders();
    resolve({ why });
  }
  const collector = new ResponseCollector(head.status, head.headers);
  message.on('data', (chunk: Buffer) => {
    if (why === undefined) collector.add(chunk);
    if (client.destroyed) return;
    // What is collected is in memory anyway, so it does not wait for a slow client.
    const isFull = !client.write(chunk);
    if (isFull && (why !== undefined || collector.isOverLimit)) message.pause();
  });
  client.on('drain', () => message.resume()).on('close', () => message.resume());
  message.on('end', () => {
    client.end();
    if (why !== undefined) return resolve({ why });
    resolve({
      request: { ...request, headers: keptRequestHeaders(request.method, request.headers) },
      response: unconditional(request.method, collector.response()),
    });
  });

  /** A client that followed a redirect to the service's own address would leave the recording. */
  function throughProxy(location: string, addresses: readonly HostAndPort[]): string {
    const url = URL.parse(location);
    const proxy = headerOf(request, 'host');
    if (url?.protocol !== 'http:' || proxy === undefined) return location;
    const isOwn = addresses.some(
      ({ host, port }) =>
        Number(url.port || 80) === port && (url.hostname === host || isLoopbackName(url.hostname)),
    );
    return isOwn ? `http://${proxy}${url.pathname}${url.search}${url.hash}` : location;
  }
}

/** Connects a WebSocket to the service. Its bytes are neither read nor recorded. */
export function passUpgrade(
  { upstream, closed }: ProxiedService,
  { method, url, rawHeaders }: IncomingMessage,
  client: Duplex,
  head: Buffer,
): void {
  const server = connect({ host: upstream.host, port: upstream.port });
  const cut = (): void => {
    closed.removeEventListener('abort', cut);
    server.destroy();
    client.destroy();
  };
  closed.addEventListener('abort', cut);
  const lines = headerPairsOf(rawHeaders).map(([name, value]) => `${name}: ${value}\r\n`);
  server.write(`${method} ${url} HTTP/1.1\r\n${lines.join('')}\r\n`, 'latin1');
  server.write(head);
  server.on('error', cut).pipe(client);
  client.on('error', cut).on('close', cut).pipe(server);
}

export function respondWithText(client: ServerResponse, status: number, text: string): void {
  client.writeHead(status, { 'content-type': 'text/plain; charset=utf-8' }).end(`dsp: ${text}\n`);
}
