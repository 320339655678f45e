/**
 * Splits the project's TypeScript into the words of its identifiers, comments and test titles.
 * Files are read line by line, which is enough for code that one formatter has laid out.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export type WordKind = 'identifiers' | 'comments' | 'titles';

/** The words of one line, in lower case and separated by spaces. */
export interface WordLine {
  readonly kind: WordKind;
  /** `src/run/run.ts:12` */
  readonly location: string;
  readonly words: string;
}

export interface SourceFile {
  readonly path: string;
  readonly content: string;
}

const root = fileURLToPath(new URL('../..', import.meta.url));

export const isTestFile = (path: string): boolean => /\.(test|fixture)\.ts$|^test\//.test(path);

export const readSources = (): SourceFile[] =>
  globSync(['{src,nodes,workloads,checkers,nemeses}/**/*.ts', 'test/{e2e,fuzz,support}/*.ts'], {
    cwd: root,
  }).map((path) => ({ path, content: readFileSync(join(root, path), 'utf8') }));

const commentLine = /^\s*(?:\/\/|\/?\*)/;
const stringLiteral = /'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|`(?:[^`\\]|\\.)*`/g;
/** `test('…'`, and the title that follows a table: `])('…'`. */
const testTitle = /^\s*(?:(?:test|describe|it)\b.*?|\].*?\))\((['"`])(.*?)\1,/;

/** The identifiers of tests are left out: they mostly repeat those of the code under test. */
export function wordLinesOf({ path, content }: SourceFile): WordLine[] {
  const isTest = isTestFile(path);
  return content.split('\n').flatMap((line, index): WordLine[] => {
    const location = `${path}:${index + 1}`;
    if (commentLine.test(line)) return [{ kind: 'comments', location, words: proseOf(line) }];
    if (isTest) {
      const title = testTitle.exec(line)?.[2];
      return title === undefined ? [] : [{ kind: 'titles', location, words: proseOf(title) }];
    }
    const [code = '', comment = ''] = line.replaceAll(stringLiteral, '').split(' // ');
    return [
      { kind: 'identifiers', location, words: code.replaceAll(/(?=[A-Z])/g, ' ').toLowerCase() },
      { kind: 'comments', location, words: proseOf(comment) },
    ];
  });
}

/** A name in backticks is quoted, not chosen. */
const proseOf = (prose: string): string => prose.replaceAll(/`[^`]*`/g, '').toLowerCase();

const exportedName =
  /^export (?:abstract |async )?(?:const|let|function\*?|class|interface|type) (\w+)/gm;

/** The names that more than one of these files export. */
export function duplicateExportsOf(files: readonly SourceFile[]): string[] {
  const names = files.flatMap(({ content }) =>
    Array.from(new Set(Array.from(content.matchAll(exportedName), ([, name]) => name!))),
  );
  return [...Map.groupBy(names, (name) => name)]
    .filter(([, definitions]) => definitions.length > 1)
    .map(([name]) => name);
}
