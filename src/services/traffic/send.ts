/** Sends one request of a recording to one address, whatever hosts the request names. */
import type { ClientRequest } from 'node:http';
import { request as httpRequest } from '../../core/host/http.ts';
import type { Address } from '../../core/seams/system.ts';
import { ResponseCollector } from './bodies.ts';
import { packedRequest } from './compressed-requests.ts';
import {
  headerPairsOf,
  isReadMethod,
  sendableHeaders,
  sendableTarget,
  withoutConnectionHeaders,
} from './kept-headers.ts';
import {
  type HeaderPair,
  headerOf,
  type NoResponse,
  type TrafficRequest,
  type TrafficResponse,
} from './messages.ts';

/** Node's default of 16 KB is too little for some sessions in cookies. */
export const headerBytesMax = 2 ** 18;

/**
 * Never rejects, resends or follows a redirect. `timeoutMs` covers the whole response. If `signal`
 * aborts, the result is `broken`, which then says nothing about the service.
 */
export function sendRequest(
  address: Pick<Address, 'host' | 'port'>,
  request: TrafficRequest,
  timeoutMs: number,
  signal?: AbortSignal,
): Promise<TrafficResponse | NoResponse> {
  if (signal?.aborted) return Promise.resolve('broken');
  return new Promise((resolve) => {
    const packed = packedRequest(request);
    const outgoing = openRequest(address, packed, packed.body.length);
    const finish = (result: TrafficResponse | NoResponse): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onBroken);
      outgoing.destroy();
      resolve(result);
    };
    const onBroken = (): void => finish('broken');
    // A timer beyond 32 bits would fire at once.
    const timer = setTimeout(finish, Math.min(timeoutMs, 2 ** 31 - 1), 'timeout');
    signal?.addEventListener('abort', onBroken);
    outgoing.on('error', onBroken).on('close', onBroken);
    outgoing.on('response', (message) => {
      // From here on the response decides: a server may refuse a request before it has read it.
      outgoing.off('close', onBroken).off('error', onBroken);
      outgoing.on('error', () => {});
      const collector = new ResponseCollector(
        message.statusCode!,
        headerPairsOf(message.rawHeaders),
      );
      message.on('error', onBroken).on('end', () => finish(collector.response()));
      message.on('data', (chunk: Buffer) => {
        collector.add(chunk);
        if (collector.isOverLimit) finish(collector.response());
      });
    });
    outgoing.end(packed.body);
  });
}

/**
 * Starts a request on a new connection. A kept connection could have been closed by a restart, and
 * the request may not be sent again. Node's global agent could use a proxy from the environment.
 * Without `bodyLength`, the body is sent in chunks.
 */
export function openRequest(
  { host, port }: Pick<Address, 'host' | 'port'>,
  { method, target, headers }: Omit<TrafficRequest, 'body'>,
  bodyLength: number | undefined,
): ClientRequest {
  const sent: HeaderPair[] = withoutConnectionHeaders(sendableHeaders(headers)).filter(
    ([name]) => name !== 'content-length',
  );
  if (headerOf({ headers }, 'host') === undefined) sent.unshift(['host', 'localhost']);
  if (bodyLength === undefined) sent.push(['transfer-encoding', 'chunked']);
  else if (bodyLength > 0 || !isReadMethod(method)) sent.push(['content-length', `${bodyLength}`]);
  return httpRequest({
    host,
    port,
    method,
    path: sendableTarget(target),
    headers: sent.flat(),
    agent: false,
    maxHeaderSize: headerBytesMax,
  });
}
