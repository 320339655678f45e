/** Supplies the cookies that a sanitized HAR file lacks, as one browser would have kept them. */
import type { ResponseValue } from '../../core/model/traffic.ts';
import type { TrafficRequest, TrafficResponse } from './messages.ts';
import type { Correlated } from './correlation.ts';
import { cookiePosition } from './response-values.ts';

export class CookieFallback<Source> {
  readonly #cookies = new Map<string, { readonly live: ResponseValue; readonly source: Source }>();

  addTo({ request, uses }: Correlated<Source>): Correlated<Source> {
    if (this.#cookies.size === 0) return { request, uses };
    const cookies = [...this.#cookies];
    const header = cookies.map(([name, { live }]) => `${name}=${live.value}`).join('; ');
    const headers: TrafficRequest['headers'] = [...request.headers, ['cookie', header]];
    const added = cookies.map(([name, { live, source }]) => ({
      slot: { name, value: live.value, part: 'cookie' } as const,
      binding: { live, source, isFromWrite: false },
    }));
    return { request: { ...request, headers }, uses: [...uses, ...added] };
  }

  store({ headers }: TrafficResponse, source: Source): void {
    for (const [header, line] of headers) {
      const [, name, value = ''] = /^\s*([^=;\s]+)=([^;]*)/.exec(line) ?? [];
      if (header !== 'set-cookie' || name === undefined) continue;
      const isRemoved =
        value === '' || /;\s*(?:max-age=(?:0|-\d+)\b|expires=[^;]*1970)/i.test(line);
      if (isRemoved) this.#cookies.delete(name);
      else this.#cookies.set(name, { live: { at: cookiePosition(name), value, noun: '' }, source });
    }
  }
}
