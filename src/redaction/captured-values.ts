/**
 * Keeps the values that events capture readable. In `granted lock token=0x1a07` the name suggests a
 * secret, but a finding that the token went back is useless without it. The redactor still hides a
 * captured value that is a certain secret.
 */
import { fields } from '../core/data/fields.ts';
import { ownFieldsOf } from '../core/findings/event-evidence.ts';
import type { Traced } from '../core/model/trace.ts';
import { redactor } from './current.ts';
import { namedValuesIn } from './patterns.ts';
import { isSecret, looksRandom } from './values.ts';

/**
 * A random-looking value without a secret name may get one in another line. To bound memory, that
 * is foreseen only for the first values of a run.
 */
const unnamedMax = 100_000;

/** `line` is the one from which the event was read. */
export function keepCapturedValues(captured: Readonly<Record<string, unknown>>, line = ''): void {
  const current = redactor();
  const { names } = current;
  const values: string[] = [];
  for (const [name, field] of Object.entries(captured)) {
    if (typeof field !== 'string' && typeof field !== 'number') continue;
    const value = String(field);
    values.push(value);
    const unnamed = current.evidenceCount < unnamedMax ? 'if-random' : undefined;
    if (!isSecret(value, names.secrecyOf(name) ?? unnamed)) continue;
    if (names.declared?.secrecyOf(name)) current.addSecret(value);
    else current.addEvidence(value);
  }
  if (!names.mayOccurIn(line)) return;
  for (const named of namedValuesIn(line, names))
    if (consistsOf(named, values)) current.addEvidence(named);
}

/** Ignores anything but an observed event, because a trace may be damaged. */
export function keepTracedValues(event: unknown): void {
  if (!isObserved(event)) return;
  const { text } = event.seen!;
  keepCapturedValues(ownFieldsOf(event), typeof text === 'string' ? text : '');
}

/** Finds the events that the findings in a record cite. */
export function keepCitedValues(record: unknown): void {
  if (isObserved(record)) keepTracedValues(record);
  else if (typeof record === 'object' && record !== null && !('toJSON' in record))
    for (const field of Object.values(record)) keepCitedValues(field);
}

function isObserved(value: unknown): value is Traced {
  const { event, seen } = fields(value);
  return typeof event === 'string' && typeof fields(seen)['source'] === 'string';
}

/**
 * Whether nothing secret is left of a line's value without the captured ones. The line may spell
 * them otherwise: `token=n1:0x1a07.` has a prefix and a full stop, and its field may be 6663.
 */
function consistsOf(named: string, captured: readonly string[]): boolean {
  if (captured.includes(named)) return true;
  const capturedWords = new Set(captured.flatMap((value) => value.match(words) ?? []));
  const isCaptured = (word: string): boolean => {
    const digits = /^(?:0x)?([\da-f]+)$/i.exec(word)?.[1];
    const forms = digits === undefined ? [word] : [word, digits, String(BigInt(`0x${digits}`))];
    return forms.some((form) => capturedWords.has(form));
  };
  const rest = named.replaceAll(words, (word) => (isCaptured(word) ? '' : word));
  return rest !== named && !looksRandom(rest);
}

const words = /[a-z\d]+/gi;
