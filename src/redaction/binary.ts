/**
 * Recognises secrets in a server's files, which cannot be redacted without damaging them. Names do
 * not count here: in a store's data, `Session` and `token` are ordinary fields.
 */
import type { Redactor } from './redactor.ts';

const privateKey = /-----BEGIN [A-Z ]*PRIVATE KEY/;

export function holdsSecret(bytes: Uint8Array, by: Redactor): boolean {
  const text = new TextDecoder().decode(bytes);
  return privateKey.test(text) || by.hasCertainSecret(text);
}
