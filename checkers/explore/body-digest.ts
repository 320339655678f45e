/** Identifies the JSON body of a response, apart from its times, request ids and order of lists. */
import { hash } from 'node:crypto';
import { json, maskTimes, sortedByJson } from './masks.ts';
import { isRequestIdField } from '../intent/responses.ts';

/** Undefined unless the body is a JSON object or list. Pages differ in their CSRF tokens. */
export function digestOfBody(body: unknown): string | undefined {
  if (typeof body !== 'object' || body === null || ArrayBuffer.isView(body)) return undefined;
  // A reset changes the order of rows.
  const sorted: unknown = JSON.parse(json(maskTimes(body)), (name, value: unknown) => {
    if (isRequestIdField(name)) return undefined;
    return Array.isArray(value) ? sortedByJson(value) : value;
  });
  return hash('sha256', json(sorted));
}
