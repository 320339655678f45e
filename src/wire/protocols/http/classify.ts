/** Classifies an HTTP request as a read or a write of its path. */
import type { Access } from '../../../sql/access.ts';
import { keywords } from '../../../sql/tokens.ts';

/**
 * The methods that count as reads. The list also decides the outcomes of the `http` calls of a
 * workload's actions, so changing it changes simulated runs.
 */
const safeMethods = keywords('GET HEAD OPTIONS');

export function classifyHttp(text: string): Access {
  // Take the method and the path without its query. A request to a proxy names the whole URL, so a
  // scheme and host are skipped.
  const [, method, path] = /^(\S*) ?(?:\w+:\/\/[^/\s]*)?([^\s?#]*)/.exec(text)!;
  return safeMethods.has(method)
    ? { kind: 'read', reads: [path!], writes: [] }
    : { kind: 'write', reads: [], writes: [path!] };
}
