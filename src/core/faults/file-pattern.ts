/**
 * Names files in a way that all nodes and runs share: the parts of a path that vary become `*`.
 * These are numbers, hashes, UUIDs, and the random characters of temporary files and generated ids.
 *
 * Random letters sometimes look like a word. So a pattern that was learned elsewhere also matches
 * where it has a `*` for a doubtful word, which this module would have kept.
 */

/** The length of the suffix of mkstemp(3). Shorter strings may be abbreviations. */
const randomLengthMin = 6;

/** `wal/000012.log` gives `wal/*.log`. A pattern is its own pattern. */
export const filePatternOf = (path: string): string => path.split('/').map(namePatternOf).join('/');

/** The pattern may also spell out letters that only look random. */
export function matchesFilePattern(path: string, pattern: string): boolean {
  const names = path.split('/');
  const wanted = pattern.split('/');
  return names.length === wanted.length && names.every((name, i) => matchesName(name, wanted[i]!));
}

function matchesName(name: string, pattern: string): boolean {
  // A point that is written by hand may name a file or folder as it is, such as `version-2`.
  if (pattern === name) return true;
  if (pattern === namePatternOf(name) || pattern === withoutNumbers(name)) return true;
  // A bare `*` would match every file whose name is one word.
  if (pattern === '*') return false;
  return name.matchAll(/[a-z\d]{6,}/gi).some(({ 0: word, index }) => {
    const isDoubtful = /[a-z]/.test(word) && /[A-Z]/.test(word);
    const starred = `${name.slice(0, index)}*${name.slice(index + word.length)}`;
    return isDoubtful && namePatternOf(starred) === pattern;
  });
}

/** Formats whose random part is known by its position. The first group is kept. */
const generatedNames: readonly RegExp[] = [
  /()[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi,
  // The Raft groups of NATS JetStream.
  /^([SC]-R\d+[FM]-)[A-Za-z\d]{8}$/g,
  // The default names of Python's `tempfile`, and of Rust's.
  /^(tmp)[a-z\d_]{8}(?=$|\.)/g,
  /^(\.tmp)[A-Za-z\d]{6}$/g,
];

function namePatternOf(name: string): string {
  if (isBase64Id(name)) return '*';
  const isTemporary = /te?mp/i.test(name);
  const known = generatedNames.reduce((rest, format) => rest.replaceAll(format, '$1*'), name);
  return withoutNumbers(
    known.replaceAll(/[a-z\d]+/gi, (token) => (isRandom(token, isTemporary) ? '*' : token)),
  );
}

/** Unusual characters go too, so that the pattern can be part of an option. */
const withoutNumbers = (name: string): string =>
  name.replaceAll(/[\da-f]{8,}|\d+|[^\w./-]+/gi, '*').replaceAll(/\*(?:[-_.]?\*)+/g, '*');

/** A UUID in URL-safe Base64, or a Nano ID. Their `-` and `_` fall anywhere. */
function isBase64Id(name: string): boolean {
  if (!/^[\w-]{21,22}$/.test(name)) return false;
  const parts = name.split(/[-_]/);
  return !parts.some((part) => /^[a-z]{3,}$/.test(part)) && parts.some(isRandomMixedCase);
}

function isRandom(token: string, isTemporary: boolean): boolean {
  // A short hexadecimal counter, such as PostgreSQL's `pg_xact/000A`.
  if (/^\d[\da-f]{3,}$/i.test(token)) return true;
  if (token.length < randomLengthMin) return false;
  if (/^[\da-f]+$/i.test(token) && /\d/.test(token)) return true;
  // A prefix and a long counter or hash, such as `log00000a3f`.
  if (/^[a-z]*[\da-f]{8,}$/i.test(token)) return false;
  if (hasMixedCase(token)) return isRandomMixedCase(token);
  const words = token.split(/\d+/);
  if (words.length > 2) return true;
  const hasInnerNumber = /\d[a-z]/i.test(token);
  if (isTemporary) return hasInnerNumber || !words.every(isPronounceable);
  return hasInnerNumber && !words.every(isPronounceable);
}

const hasMixedCase = (token: string): boolean => /[a-z]/.test(token) && /[A-Z]/.test(token);

/** False for `currentEpoch`, `WiredTigerHS` and `Index2`. */
function isRandomMixedCase(token: string): boolean {
  if (token.length < randomLengthMin || !hasMixedCase(token)) return false;
  const stem = token.replace(/\d+$/, '').replace(/(?<=[a-z]{4})(?:[A-Z]{2,3}|Id)$/, '');
  const isWord = (word: string): boolean =>
    /^[A-Za-z][a-z]{2,}$/.test(word) && /[aeiouy]/i.test(word) && isPronounceable(word);
  return !stem.split(/(?=[A-Z])/).every(isWord);
}

const isPronounceable = (word: string): boolean =>
  !/[^aeiouy]{5}|q[^ul]|[jvxz][^aeiouy]{2}/i.test(word);
