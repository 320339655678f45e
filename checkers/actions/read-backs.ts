/**
 * Finds the actions that must have taken effect although their outcome is unknown: all their
 * writes were acknowledged, and only reading them back failed.
 *
 * Successful actions show what "all" means. If they send `POST /carts`, `GET /carts/1` and
 * `POST /carts/1/checkout`, then one that ends at the GET has not ordered anything.
 */
import type { Key } from '../../src/core/history/entry.ts';
import type { PerformedAction } from '../../src/core/history/performed-actions.ts';
import {
  hasMethod,
  isDuplicateLine,
  parseRequestLine,
  replyIn,
} from '../../src/core/history/request-line.ts';

/**
 * Returns the actions of unknown outcome that sent all their writes. All `actions` must have the
 * same name. `readBack` is set on an action that failed only at a read after its writes, and lists
 * its requests.
 */
export function fullyWritten(actions: readonly PerformedAction[]): PerformedAction[] {
  const candidates = actions.filter(({ outcome, readBack }) => outcome === 'info' && readBack);
  if (candidates.length === 0) return [];
  // Both sets hold sequences of write routes. A sequence is complete if a successful action sent
  // exactly these writes, and incomplete if some action went on to write more.
  const complete = new Set<string>();
  const incomplete = new Set<string>();
  for (const { outcome, requests, key } of actions) {
    const routes = writesIn(requests).map((request) => routeOf(request, key));
    for (const length of routes.keys()) incomplete.add(routes.slice(0, length).join('\n'));
    if (outcome === 'ok') complete.add(routes.join('\n'));
    // This action failed although all its writes got a 2xx, so the service declined them later.
    // Sending this sequence therefore does not prove an effect.
    if (outcome === 'fail' && writesIn(requests).every((line) => /^2\d\d$/.test(replyIn(line))))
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
export const routeOf = (line: string, key?: Key): string =>
  parseRequestLine(line).request.replaceAll(/(?<=[/=])[^/?&=]+/g, (part) =>
    /\d/.test(part) || part === key ? '_' : part,
  );

/** Leaves out reads, and the requests that dsp sent again as duplicates. */
const writesIn = (requests: readonly string[]): readonly string[] =>
  requests.filter((line) => !hasMethod(line, 'GET') && !isDuplicateLine(line));
