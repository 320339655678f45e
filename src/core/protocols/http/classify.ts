/** Classifies an HTTP request as a read or a write of its path. */
import type { Access } from '../../wire/sql-access.ts';
import { keywords } from '../../wire/tokens.ts';

/** Changing this list changes the outcomes of an action's `http` calls, and so simulated runs. */
const safeMethods = keywords('GET HEAD OPTIONS');

export function classifyHttp(text: string): Access {
  // A request to a proxy names the whole URL.
  const [, method, path] = /^(\S*) ?(?:\w+:\/\/[^/\s]*)?([^\s?#]*)/.exec(text)!;
  return safeMethods.has(method)
    ? { kind: 'read', reads: [path!], writes: [] }
    : { kind: 'write', reads: [], writes: [path!] };
}
