/**
 * The names that the package exports, by the text of its index: a removed one is noticed at once.
 * `test/e2e/public-types.test.ts` type-checks a program that uses them.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const read = (path: string): string => readFileSync(new URL(path, import.meta.url), 'utf8');

/** Those in braces after the keyword, under the names that a user sees, and namespaces. */
const namesIn = (text: string, keyword: 'import' | 'export'): readonly string[] =>
  [...text.matchAll(new RegExp(`^${keyword} (?:type )?(?:\\{([^}]*)\\}|\\* as (\\w+))`, 'gm'))]
    .flatMap(([, list, namespace]) => namespace ?? list!.split(','))
    .map((name) => name.trim().split(' as ').at(-1)!)
    .filter((name) => name !== '')
    .toSorted();

const exported = namesIn(read('../src/index.ts'), 'export');

test('the package exports all names that it is known to export, and no others', () => {
  expect(exported).toEqual(namesIn(read('fixtures/public-api/every-name.ts'), 'import'));
});
