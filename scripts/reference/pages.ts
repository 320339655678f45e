/** The Markdown pages that the package ships, and their code blocks. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

export interface Page {
  /** Relative to the repository. */
  readonly path: string;
  readonly text: string;
}

export interface CodeBlock {
  readonly language: string;
  /** The line of the page on which the code begins, from 1. */
  readonly line: number;
  readonly code: string;
}

export const readPages = (...patterns: readonly string[]): readonly Page[] =>
  globSync(patterns, { cwd: root, exclude: ['**/node_modules', 'examples/**/results'] })
    .toSorted()
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));

export const shippedPages = (): readonly Page[] =>
  readPages('README.md', 'docs/**/*.md', 'examples/**/*.md');

/** Also those that are indented in a list, or quoted. */
export const codeBlocksOf = (text: string): readonly CodeBlock[] =>
  [...text.matchAll(/^([ >]*)(`{3,}|~{3,}) *(\w*).*\n([^]*?)^[ >]*\2 *$/gm)].map(
    ({ 1: indent, 3: language, 4: code, index }) => ({
      language: language!.toLowerCase(),
      line: text.slice(0, index).split('\n').length + 1,
      code: code!.replaceAll(new RegExp(`^[ >]{0,${indent!.length}}`, 'gm'), ''),
    }),
  );
