/**
 * Formats values from the wire as SQL literals. Redaction parses these, so their quoting must be
 * unambiguous.
 */

/**
 * A value is truncated to this length, which is enough to show the id of a workload's action in the
 * JSON of a job or an event.
 */
const valueCharsMax = 250;
/**
 * Readers decode at most this many bytes of a value. A UTF-8 character has up to four, and one
 * extra character shows that the value is too long.
 */
export const valueBytesMax = 4 * valueCharsMax + 4;

/** Shows a number as it is, other text in quotes, and binary data by its size. */
export function literalOf(bytes: Buffer, start = 0, size = bytes.length): string {
  const text = bytes.toString('utf8', start, start + Math.min(size, valueBytesMax));
  if (/^-?\d{1,40}(?:\.\d{1,40})?$/.test(text)) return text;
  return isBinary(text, size > valueBytesMax) ? `(${size} bytes)` : stringLiteralOf(text);
}

export const stringLiteralOf = (text: string): string =>
  `'${truncateAtWord(text, valueCharsMax).replaceAll("'", "''")}'`;

/**
 * Whether decoded text has control characters or invalid UTF-8. If it was truncated (`isCut`), its
 * last character is ignored, because the cut may have split it.
 */
export const isBinary = (text: string, isCut: boolean): boolean =>
  // oxlint-disable-next-line no-control-regex -- these are what makes a string binary
  /[\u0000-\u0008\u000e-\u001f\ufffd]/.test(isCut ? text.slice(0, -1) : text);

/** Truncates between words, because redaction would not recognise part of a secret. */
export function truncateAtWord(text: string, charsMax: number): string {
  if (text.length <= charsMax) return text;
  let end = charsMax;
  while (end > 0 && /[\w+/%.-]/.test(text[end - 1]!)) end--;
  return `${text.slice(0, end).toWellFormed()}…`;
}

/** Stands for a value in the part of a message that was skipped. */
export const skippedLiteral = "'…'";

/** Formats a 32-bit float with the seven digits that it can hold. */
export const float32Text = (value: number): string => String(Number(value.toPrecision(7)));

/** Formats microseconds like `03:04:05.25`. The hours may exceed 24. */
export function timeText(totalUs: number): string {
  const us = Math.abs(totalUs);
  const parts = [us / 3.6e9, (us / 6e7) % 60, (us / 1e6) % 60].map((part) => padded(part, 2));
  const fraction = `.${padded(us % 1e6, 6)}`.replace(/\.?0*$/, '');
  return `${totalUs < 0 ? '-' : ''}${parts.join(':')}${fraction}`;
}

export const padded = (value: number, digits: number): string =>
  String(Math.floor(value)).padStart(digits, '0');
