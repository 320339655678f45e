/** Chooses which of the origins in a HAR file is the application. */
import { usageError } from '../../../core/errors.ts';
import { isLoopbackName } from '../../../core/host/http.ts';
import { isReadMethod } from '../kept-headers.ts';
import { headerOf } from '../messages.ts';
import { SkipCounts } from '../skipping.ts';
import type { EntryHead, HarFields } from './entry-head.ts';

const analyticsHosts =
  /(^|\.)(google-analytics|analytics\.google|googletagmanager|doubleclick|sentry|segment|mixpanel|amplitude|posthog|hotjar|clarity|nr-data|browser-intake-datadoghq|plausible)\.(com|net|io|ms)$/;

/** What a file has for one origin. */
export class OriginTraffic {
  readonly origin: string;
  readonly skipped = new SkipCounts();
  /** All entries, including the skipped ones. */
  total = 0;
  /** The entries that have a status. */
  responses = 0;
  kept = 0;
  hasCookies = false;
  omittedResponses = 0;
  missingAttachment: string | undefined;
  readonly #hostname: string;
  #writes = 0;
  #sameSiteWrites = 0;

  constructor(origin: string) {
    this.origin = origin;
    this.#hostname = new URL(origin).hostname;
  }

  keep(entry: HarFields, { request, response }: EntryHead): void {
    this.kept++;
    if (isReadMethod(request.method) || response.status >= 400) return;
    const isBeacon =
      entry['_resourceType'] === 'ping' || headerOf(request, 'sec-fetch-mode') === 'no-cors';
    if (isBeacon || analyticsHosts.test(this.#hostname)) return;
    this.#writes++;
    if (headerOf(request, 'sec-fetch-site') !== 'cross-site') this.#sameSiteWrites++;
  }

  /** Compared from left to right; higher is likelier to be the application. */
  rank(): number[] {
    const isLocal = isLoopbackName(this.#hostname);
    return [
      isLocal ? this.#writes : 0,
      this.#sameSiteWrites,
      this.#writes,
      isLocal ? this.kept : 0,
      analyticsHosts.test(this.#hostname) ? 0 : this.kept,
      this.total,
    ];
  }
}

/** The likeliest is first. */
export const rankedOrigins = (all: Iterable<OriginTraffic>): OriginTraffic[] =>
  [...all].toSorted((a, b) => {
    const other = a.rank();
    const differences = b.rank().map((value, at) => value - other[at]!);
    return differences.find((difference) => difference !== 0) ?? 0;
  });

/** `wanted` may lack the scheme, or have a path. */
export function namedOrigin(
  path: string,
  ranked: readonly OriginTraffic[],
  wanted: string,
): OriginTraffic {
  const forms = wanted.includes('://') ? [wanted] : [`http://${wanted}`, `https://${wanted}`];
  const origins = new Set(forms.map((form) => URL.parse(form)?.origin));
  const found = ranked.find(({ origin }) => origins.has(origin));
  if (found !== undefined) return found;
  const others = ranked.slice(0, 5).map(({ origin }) => origin);
  throw usageError(`${path} has no request to ${wanted}`, `it has ${others.join(', ')}`);
}
