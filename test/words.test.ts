/**
 * Words that make sentences hard to read, in code and documents. Instead of them, write what a
 * senior engineer would say in a review.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import {
  duplicateExportsOf,
  isTestFile,
  readSources,
  type WordKind,
  wordLinesOf,
} from './support/source-words.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

const folders = ['src', 'nodes', 'workloads', 'checkers', 'nemeses', 'scripts', 'docs', 'results'];
const texts = folders
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?<!\.test)(\.ts|\.md)$/.test(name))
      .filter((name) => folder !== 'results' || name === 'README.md')
      .map((name) => join(folder, name)),
  )
  .concat('README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md')
  .map((path) => readFileSync(join(root, path), 'utf8'));

const avoided: readonly RegExp[] = [
  /\bnobody\b/gi,
  /\bwho(m|so)?ever\b/gi,
  /\bfor\s+ever\b/gi,
  /\b(is|are|was|were) told\b/gi,
  /\bhears?\b/gi,
  /\b(some|any)body\b/gi,
  // "There is no file" is plain; "it is no file" is not.
  /(?<!\bthere\s+)\bis no\b(?! (longer|later))/gi,
];

test.each(avoided)('%s does not occur', (words) => {
  expect(texts.flatMap((text) => text.match(words) ?? [])).toEqual([]);
});

/** Phrases that users must not read, each with the field's words for it. */
const avoidedInStrings: readonly (readonly [RegExp, string])[] = [
  [/\banswer(s|ed)?\b/i, 'response, reply, result'],
  [/\ba text\b(?! log)|\btexts\b/i, 'string'],
  [/\bwrong clocks?\b/i, 'clock skew'],
  [/\bin force\b|\bt(ook|akes?) hold\b/i, 'is active, took effect'],
  [/\b(ended|exited) by itself\b/i, 'exited unexpectedly'],
  [/\b(died|ended) at its start\b/i, 'exited during startup'],
  [/\b(network|disk|file|model|address)(e?s)? of (its|their|your) own\b/i, 'separate, custom'],
  [/\b(is|was) begun\b|\bbegins? again\b/i, 'start, restart'],
  [/\bhad begun\b|\bin place of\b|\bgo(es)? on\b/i, 'had started, instead of, continue'],
  [/\bma(de|kes?) (one|the) runs?\b|\bruns were made\b/i, 'run, execute'],
  [/scripts\/make-images|results\/README/, 'something that is in the package'],
];

/** Histories and traces of simulated runs contain these, and recorded runs replay byte for byte. */
const recorded: readonly RegExp[] = [
  /^no answer in _ ms$/,
  /^no quorum has answered for an election timeout$/,
  /^the node answered _$/,
  /^the write was answered without its revision$/,
];

/** The string literals with several words, in the product's code. `_` stands for a substitution. */
const sentences = ['src', 'nodes', 'workloads', 'checkers', 'nemeses']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /(?<!\.test|\.fixture)\.ts$/.test(name))
      .flatMap((name) => readFileSync(join(root, folder, name), 'utf8').split('\n')),
  )
  .filter((line) => !/^\s*(\/\/|\/?\*)/.test(line))
  .map((line) => line.replace(/ \/\/ .*/, '').replaceAll(/\$\{[^}]*\}/g, '_'))
  .flatMap((line) => line.match(/'[^']*'|`[^`]*`|"[^"]*"/g) ?? [])
  .map((literal) => literal.slice(1, -1))
  .filter((literal) => literal.includes(' '));

test.each(avoidedInStrings)('no message has %s: write %s', (words) => {
  const free = sentences.filter((sentence) => !recorded.some((kept) => kept.test(sentence)));
  expect(free.filter((sentence) => words.test(sentence))).toEqual([]);
});

test.each(recorded)('%s, which simulated runs record, is unchanged', (kept) => {
  expect(sentences.filter((sentence) => kept.test(sentence))).not.toEqual([]);
});

/**
 * Words that stood for the field's own, and how often each still occurs in identifiers, comments
 * and test titles. What remains is mostly stored or public names. The counts may only fall.
 */
const dialect: readonly (readonly [words: string, instead: string, counts: Counts])[] = [
  ['places?', 'index, position, path, location', [121, 37, 8]],
  ['answer(s|ed|ing)?', 'response, reply, result', [61, 21, 28]],
  ['told|said|heard', 'reported, received', [3, 8, 15]],
  ['texts', 'strings', [39, 3, 2]],
  ['strikes?|struck', 'hit, target', [30, 3, 4]],
  ['mend(s|ed)?|mistakes?', 'fix, bug, error', [123, 16, 14]],
  ['doubts?', 'inconclusive', [20, 7, 12]],
  ['begun', 'started', [8, 21, 4]],
  ['in force', 'active', [0, 0, 2]],
  [
    'scenes?|manner|habits?|parcels?|restless|agenda|sightings?|strangers?',
    'a literal name',
    [29, 1, 2],
  ],
];

type Counts = readonly [identifiers: number, comments: number, titles: number];

const kinds: readonly WordKind[] = ['identifiers', 'comments', 'titles'];
const sources = readSources();
const linesByKind = Map.groupBy(sources.flatMap(wordLinesOf), ({ kind }) => kind);

describe.each(dialect)('%s (write %s)', (words, _instead, counts) => {
  const pattern = new RegExp(`\\b(?:${words})\\b`, 'g');

  test.each(kinds)('is not used more often in %s', (kind) => {
    const locations = linesByKind
      .get(kind)!
      .flatMap((line) => line.words.match(pattern)?.map(() => line.location) ?? []);
    expectAtMost(locations, counts[kinds.indexOf(kind)]!);
  });
});

/** One exported name has one meaning. Those that remain are mostly conventions of a registry. */
const duplicateExportsMax = 92;

test('no more names are exported from several files', () => {
  const duplicates = duplicateExportsOf(sources.filter(({ path }) => !isTestFile(path)));
  expectAtMost(duplicates, duplicateExportsMax);
});

test('words are found in identifiers, comments and titles, but not in strings', () => {
  const wordsOf = (path: string, content: string) =>
    wordLinesOf({ path, content }).map(({ kind, words }) => [kind, words.match(/\w+/g)?.join()]);
  expect(wordsOf('src/a.ts', "lastAnswer('a place'); // Told by `said`.")).toEqual([
    ['identifiers', 'last,answer'],
    ['comments', 'told,by'],
  ]);
  expect(wordsOf('src/a.test.ts', "test('it answers', () => {\n  place();")).toEqual([
    ['titles', 'it,answers'],
  ]);
});

/** A limit that is far too high would let the count grow back, so that fails too. */
function expectAtMost(found: readonly string[], max: number): void {
  expect(found.length, `found in ${found.slice(0, 200).join(', ')}`).toBeLessThanOrEqual(max);
  expect(found.length, `lower the limit to ${found.length}`).toBeGreaterThanOrEqual(0.9 * max - 3);
}
