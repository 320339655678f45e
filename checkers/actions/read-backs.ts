/**
 * Finds the actions that must have taken effect although their outcome is unknown: all their
 * writes were acknowledged, and only reading them back failed.
 *
 * Successful actions show what "all" means. If they send `POST /carts`, `GET /carts/1` and
 * `POST /carts/1/checkout`, then one that ends at the GET has not ordered anything.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';

/** Returns the actions of unknown outcome that sent all their writes. All have the same name. */
export function fullyWritten(actions: readonly PerformedAction[]): PerformedAction[] {
  const candidates = actions.filter(({ outcome, readBack }) => outcome === 'info' && readBack);
  if (candidates.length === 0) return [];
  const complete = new Set<string>();
  const incomplete = new Set<string>();
  for (const { outcome, requests, key } of actions) {
    const routes = writesIn(requests).map((request) => routeOf(request, key));
    for (const length of routes.keys()) incomplete.add(routes.slice(0, length).join('\n'));
    if (outcome === 'ok') complete.add(routes.join('\n'));
    // The service may later decline a write that it accepted, so only the read shows the outcome.
    if (outcome === 'fail' && writesIn(requests).every((request) => / → 2\d\d$/.test(request)))
      incomplete.add(routes.join('\n'));
  }
  return candidates.filter(({ readBack = [], key }) => {
    const routes = writesIn(readBack)
      .map((request) => routeOf(request, key))
      .join('\n');
    return complete.has(routes) && !incomplete.has(routes);
  });
}

/** `GET /orders/17?page=2 → 200` has the route `GET /orders/_?page=_`. */
export const routeOf = (request: string, key?: Key): string =>
  request
    .split(' → ')[0]!
    .replaceAll(/(?<=[/=])[^/?&=]+/g, (part) => (/\d/.test(part) || part === key ? '_' : part));

/** Leaves out reads, and the requests of a duplicate, which begin with `again`. */
const writesIn = (requests: readonly string[]): readonly string[] =>
  requests.filter((request) => !/^(GET|again) /.test(request));
