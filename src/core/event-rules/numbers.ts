/** Reads and compares the numbers that nodes log. */

/** `3.10` is below `3.9` as a `decimal`, and above it in `parts`, such as a round and a node. */
export type Notation = 'decimal' | 'parts';

/** The most significant part first. A decimal has one. */
export type LoggedNumber = readonly (number | bigint)[];

/** Undefined if the text is not a number in that notation. */
export function numberIn(text: string | undefined, notation: Notation): LoggedNumber | undefined {
  if (text === undefined || text.trim() === '') return undefined;
  if (notation === 'parts' && /^\d+(?:\.\d+)+$/.test(text)) return text.split('.').map(exactly);
  const number = exactly(text);
  if (typeof number === 'bigint') return [number];
  const isValid = notation === 'parts' ? Number.isInteger(number) : Number.isFinite(number);
  return isValid ? [number] : undefined;
}

/** Whole numbers keep all their digits. */
const exactly = (text: string): number | bigint =>
  /^(?:-?\d{16,}|0x[\da-f]{13,})$/i.test(text) ? BigInt(text) : Number(text);

export function isHigher(a: LoggedNumber, b: LoggedNumber): boolean {
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const ofA = a[i] ?? 0;
    const ofB = b[i] ?? 0;
    if (ofA > ofB) return true;
    if (ofA < ofB) return false;
  }
  return false;
}

/** Whether `a` is higher in every notation that can read both, and there is one. */
export function isCertainlyHigher(a: string | undefined, b: string | undefined): boolean {
  const results = (['decimal', 'parts'] as const).flatMap((notation) => {
    const first = numberIn(a, notation);
    const second = numberIn(b, notation);
    return first && second ? [isHigher(first, second)] : [];
  });
  return results.length > 0 && results.every(Boolean);
}
