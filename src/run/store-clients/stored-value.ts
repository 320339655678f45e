/**
 * Converts a workload's values to strings that any store can keep, and back. The strings need no
 * escaping in a URL, a form or JSON, and a number is stored as its digits.
 */
import { looksPadded } from '../../core/data/padded-value.ts';
import { clientBug } from '../../core/seams/client-bug.ts';
import type { Value } from '../../core/seams/system.ts';
import { shortened } from '../../core/text/visible-text.ts';

const stringPrefix = 's_';

export function encodeValue(value: Value): string {
  if (typeof value !== 'string') return String(value);
  const escape = (character: string): string => `_${character.charCodeAt(0).toString(16)}_`;
  return stringPrefix + value.replaceAll(/[^a-z\d]/gi, escape);
}

/** A sentence, markup, a leader's address, or a word with which stores refuse a request. */
const message =
  /[a-z]{2}\W* [a-z]{2}|^[<{].*[>}]$|\w:\d{2}|err|fail|time|leader|follower|candidate|elect|quorum|redirect|moved|retry|again|busy|wait|loading|ready|unavailable|unknown/is;

/**
 * `stored` is what the user's `get` has returned. Nothing and an empty string mean no value. With
 * `expectsValue`, text that no put has written is a damaged value, unless it reads like a message.
 */
export function decodeValue(stored: unknown, expectsValue = false): Value {
  if (stored instanceof Uint8Array)
    return decodeValue(Buffer.from(stored).toString(), expectsValue);
  if (stored === undefined || stored === null) return null;
  if (typeof stored === 'number') return stored;
  const text = typeof stored === 'string' ? stored.trim() : JSON.stringify(stored);
  if (text === '' || text === 'null') return null;
  if (Number.isFinite(Number(text))) return Number(text);
  if (text.startsWith(stringPrefix))
    return text
      .slice(stringPrefix.length)
      .replaceAll(/_([\da-f]+)_/g, (_, code: string) => String.fromCharCode(parseInt(code, 16)));
  if (expectsValue && typeof stored === 'string' && !message.test(text)) return text;
  // Random letters may spell any word, but have no spaces.
  if (typeof stored === 'string' && looksPadded(text) && !/[ :]/.test(text)) return text;
  // As a value it would accuse the store, and as a failed read it could hide damaged data.
  throw clientBug(
    `get returned ${shortened(JSON.stringify(stored), 200)}, which no put has written`,
    'return only the value, or match this reply with `missing`, `notLeader` or `failed`; if neither applies, the store has damaged a value',
  );
}
