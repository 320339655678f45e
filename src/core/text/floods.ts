/** Shortens runs of one unprintable character, as in a log that quotes a damaged file. */

/** The character itself, or its escape by dsp, JSON, Go or Rust. */
const flood =
  /((?![\t\n])[\p{Cc}\ufffd]|\\u\{[\da-f]{1,2}\}|\\u00[01][\da-f]|\\x[\da-f]{2}|\\0)\1{7,}/gu;

/** For display only: fingerprints are made of the original. */
export const withoutFloods = (text: string): string =>
  text.replaceAll(flood, (run: string, unit: string) => {
    const name = unit === '\0' || /^\\[ux]?\{?0+\}?$/.test(unit) ? 'NUL' : unit;
    return `[${run.length / unit.length} × ${name}]`;
  });
