/**
 * Extracts the deprecated `numbers` of a lost reply, which users' scripts read. It runs in the
 * controller, because the relay's process does not know the secrets.
 */
import type { Redactable } from '../../wire/protocols/common/redaction.ts';
import { redactExchange } from '../../wire/redact-exchange.ts';
import { placeholders } from '../../core/text/secret-placeholder.ts';

const numbersMax = 24;

const login = /^(?:AUTH|HELLO|MIGRATE)\b/i;
const httpQuery = /(?<=^[A-Z]+ \/[^\s?]*)\?\S*/;
const sqlPlaceholders = /\$\d+/g;
const uuids = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** Up to seven digits that are not part of a word or a fraction. */
const integers = /(?<![a-z\d]|\d\.)[1-9]\d{0,6}(?![a-z\d]|\.\d)/gi;

/** The distinct integers. A long list keeps both ends, where a key and the newest item are. */
export function numbersIn(requests: readonly Redactable[]): number[] {
  const found = requests.filter(({ text }) => !login.test(text)).flatMap(integersOf);
  const distinct = [...new Set(found)];
  return distinct.toSpliced(numbersMax / 2, Math.max(0, distinct.length - numbersMax));
}

function integersOf(request: Redactable): number[] {
  const { text, parameters } = redactExchange(request);
  const values = [text.replace(httpQuery, '').replace(sqlPlaceholders, ' '), ...parameters]
    .join(' ')
    .replace(placeholders, ' ')
    .replace(uuids, ' ');
  return (values.match(integers) ?? []).map(Number);
}
