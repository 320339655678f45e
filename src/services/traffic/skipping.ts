/** Decides which requests a recording leaves out, and counts them by reason. */
import { headerOf, type TrafficRequest, type TrafficResponse } from './messages.ts';

export interface Skipped {
  /** A plural noun phrase, such as `assets` or `requests to https://example.com`. */
  readonly why: string;
  readonly count: number;
}

export const skipReasons = {
  asset: 'assets',
  preflight: 'CORS preflights',
  webSocket: 'WebSockets',
  eventStream: 'event streams',
  longPoll: 'long polls',
  noResponse: 'failed or blocked requests',
  unsavedResponse: 'requests whose response the file lacks',
  unfinished: 'requests that had not ended',
} as const;

export class SkipCounts {
  readonly #counts = new Map<string, number>();

  add(why: string, count = 1): void {
    this.#counts.set(why, (this.#counts.get(why) ?? 0) + count);
  }

  /** The most frequent reason is first. */
  list(): Skipped[] {
    const all = Array.from(this.#counts, ([why, count]) => ({ why, count }));
    return all.filter(({ count }) => count > 0).toSorted((a, b) => b.count - a.count);
  }
}

/** `assets (12), WebSockets (1)` */
export const describeSkipped = (skipped: readonly Skipped[]): string =>
  skipped.map(({ why, count }) => `${why} (${count})`).join(', ');

type RequestHead = Omit<TrafficRequest, 'body'>;
type ResponseHead = Omit<TrafficResponse, 'body'>;

const assetTypes =
  /^((image|font|audio|video)\/|text\/css|[\w-]+\/(x-)?(javascript|ecmascript|font|wasm))/i;
const assetDestinations =
  /^(image|font|audio|video|style|script|manifest|(shared|service)?worker)$/;
const assetEndings = /\.(css|m?js|png|jpe?g|gif|svg|ico|webp|avif|woff2?|ttf|otf|eot|wasm)$/i;

/** Why a request with this response is not worth replaying, or undefined if it is. */
export function whySkipped(request: RequestHead, response: ResponseHead): string | undefined {
  const { method, target } = request;
  const type = headerOf(response, 'content-type') ?? '';
  if (response.status === 101) return skipReasons.webSocket;
  if (isSocketIoPoll(target)) return skipReasons.longPoll;
  if (method === 'OPTIONS' && headerOf(request, 'access-control-request-method') !== undefined)
    return skipReasons.preflight;
  if (method !== 'GET' && method !== 'HEAD') return undefined;
  if (/^text\/event-stream/i.test(type)) return skipReasons.eventStream;
  return isAsset(request, type) && !setsNewCookie(request, response)
    ? skipReasons.asset
    : undefined;
}

/** Socket.IO's fallback for WebSockets. Its sessions are in memory, so they cannot be replayed. */
export const isSocketIoPoll = (target: string): boolean =>
  /[?&]EIO=\d/.test(target) && /[?&]transport=polling\b/.test(target);

function isAsset(request: RequestHead, type: string): boolean {
  // Rails responds to such a request with a script, which may contain a form and its token.
  if (headerOf(request, 'x-requested-with') === 'XMLHttpRequest') return false;
  const path = request.target.split('?', 1)[0]!;
  return (
    assetTypes.test(type) ||
    assetDestinations.test(headerOf(request, 'sec-fetch-dest') ?? '') ||
    /\.(js|css)\.map$/.test(path) ||
    (assetEndings.test(path) && !/json/i.test(type))
  );
}

/** Later requests send such a cookie, and a replay must learn its new value. */
function setsNewCookie(request: RequestHead, { headers }: ResponseHead): boolean {
  const sent = (headerOf(request, 'cookie') ?? '').split(/;\s*/);
  return headers.some(
    ([name, value]) => name === 'set-cookie' && !sent.includes(value.split(';', 1)[0]!),
  );
}
