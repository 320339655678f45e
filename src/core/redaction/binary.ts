/** Recognises secrets in a server's files, which cannot be redacted without damaging them. */
import type { Redactor } from './redactor.ts';

/** Text between binary data. Anything shorter is too weak a secret to be recognised. */
const textRuns = /(?:[^\p{Cc}\ufffd]|\t){7,}/gu;
const privateKey = /-----BEGIN [A-Z ]*PRIVATE KEY/;

export function holdsSecret(bytes: Uint8Array, by: Redactor): boolean {
  const whole = new TextDecoder().decode(bytes);
  if (privateKey.test(whole) || by.allKnownValues(whole) !== whole) return true;
  return new Set(whole.match(textRuns)).values().some((text) => by.text(text) !== text);
}
