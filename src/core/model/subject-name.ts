/**
 * The name of an exploration's subject, with its only parser and printer: `buy`, `buy+restock`,
 * `buy+duplicate` or `checkout.3+at-quota`. `--only` takes these names, and runs store them.
 */

const separator = '+';

export const subjectName = (parts: readonly string[]): string => parts.join(separator);

/** An action or an endpoint whose own name has a `+` is divided too. */
export const subjectParts = (name: string): string[] => name.split(separator);

/** Divides `buy+at-quota` at its last `+`, so the request's name stays whole. */
export function splitSubjectSuffix(name: string): [request: string, suffix: string] {
  const parts = subjectParts(name);
  return [subjectName(parts.slice(0, -1)), parts.at(-1)!];
}

export const hasSubjectSuffix = (name: string, suffix: string): boolean =>
  name.endsWith(separator + suffix);

/** `checkout.3`, the third request of its action, gives `checkout`. */
export const actionOfRequestId = (id: string): string => id.replace(/\.\d+$/, '');
