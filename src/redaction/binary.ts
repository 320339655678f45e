/** Recognises secrets in a server's files, which cannot be redacted without damaging them. */
import type { Redactor } from './redactor.ts';

/** Text between binary data. Anything shorter is too weak a secret to be recognised. */
const textRuns = /(?:[^\p{Cc}\ufffd]|\t){7,}/gu;
const privateKey = /-----BEGIN [A-Z ]*PRIVATE KEY/;
/** In every postgresql.conf. Its name looks secret, and the server needs the file to start. */
const hashSetting = /password_encryption = (?:scram-sha-256|md5)\b/g;

export function holdsSecret(bytes: Uint8Array, by: Redactor): boolean {
  const whole = new TextDecoder().decode(bytes);
  if (privateKey.test(whole) || by.allKnownValues(whole) !== whole) return true;
  const runs = new Set(whole.replaceAll(hashSetting, '').match(textRuns));
  return runs.values().some((text) => by.text(text) !== text);
}
