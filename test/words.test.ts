/**
 * Words that make sentences hard to read, in code and documents. Instead of them, write what a
 * senior engineer would say in a review.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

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
