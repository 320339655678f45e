/** Identifies the JSON body of a response, apart from its times and the order of its lists. */
import { hash } from 'node:crypto';
import { json, maskTimes, sortedByJson } from './masks.ts';

/** Undefined unless the body is a JSON object or list. Pages differ in their CSRF tokens. */
export function digestOfBody(body: unknown): string | undefined {
  if (typeof body !== 'object' || body === null || ArrayBuffer.isView(body)) return undefined;
  // A reset changes the order of rows.
  const sorted: unknown = JSON.parse(json(maskTimes(body)), (_, value: unknown) =>
    Array.isArray(value) ? sortedByJson(value) : value,
  );
  return hash('sha256', json(sorted));
}
