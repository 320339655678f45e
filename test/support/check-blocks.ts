/** Type-checks the TypeScript blocks of pages in one program, which has the packed package. */
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { type CodeBlock, codeBlocksOf, type Page, root } from '../../scripts/reference/pages.ts';
import { fileNameOf, headerLines, partsOf, type Source } from './block-sources.ts';
import { packInto } from './npm.ts';

interface File extends Source {
  readonly name: string;
}

interface Diagnostic {
  readonly line: number;
  readonly message: string;
}

type Diagnostics = ReadonlyMap<string, readonly Diagnostic[]>;

export const typeScriptOf = ({ text }: Page): readonly CodeBlock[] =>
  codeBlocksOf(text).filter(({ language }) => /^([cm]?ts|typescript)$/.test(language));

/** The errors of each page, by its path, as `PATH:LINE: MESSAGE`. */
export async function checkBlocks(pages: readonly Page[]): Promise<Map<string, string[]>> {
  const errors = new Map(pages.map(({ path }) => [path, [] as string[]]));
  const report = (path: string, line: number, message: string) =>
    errors.get(path)!.push(`${path}:${line}: ${message}`);
  const names = new Set<string>();
  const parts = pages.flatMap((page) =>
    typeScriptOf(page).flatMap(({ code, line }) => {
      try {
        return partsOf(code).map((sources) => ({
          path: page.path,
          line,
          files: sources.map((source) => ({ ...source, name: freeName(names, page, code) })),
        }));
      } catch (error) {
        report(page.path, line, (error as Error).message);
        return [];
      }
    }),
  );
  const diagnostics = await compile([canary, ...parts.flatMap(({ files }) => files)]);
  for (const { path, line, files } of parts)
    for (const each of errorsOf(files, diagnostics))
      report(path, line + Math.max(0, each.line - headerLines - 1), each.message);
  return errors;
}

/** The blocks of a page share a folder, so that they can import each other by name. */
function freeName(taken: Set<string>, { path }: Page, code: string): string {
  const wanted = join(path, fileNameOf(code) ?? 'block.ts');
  const name = taken.has(wanted) ? join(dirname(wanted), `block-${taken.size}.ts`) : wanted;
  taken.add(name);
  return name;
}

/** A member is judged in the definitions that have such a field, or else in the fallbacks. */
function errorsOf(files: readonly File[], diagnostics: Diagnostics): readonly Diagnostic[] {
  const of = ({ name }: File) => diagnostics.get(name) ?? [];
  const fitting = files.filter(
    (file) => !file.isFallback && of(file).every(({ line }) => line > 1),
  );
  const judged = fitting.length > 0 ? fitting : files.filter(({ isFallback }) => isFallback);
  return judged.map(of).toSorted((a, b) => a.length - b.length)[0] ?? of(files[0]!);
}

async function compile(files: readonly File[]): Promise<Diagnostics> {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-blocks-'));
  try {
    const project = join(folder, 'project');
    writeProject(project, files);
    await unpackPackage(join(project, 'node_modules/dsp-harness'));
    const tsc = join(root, 'node_modules/typescript/bin/tsc');
    const { all } = await execa(process.execPath, [tsc, '--pretty', 'false'], {
      cwd: project,
      reject: false,
      all: true,
    });
    const names = new Set(files.map(({ name }) => name));
    const found = (all === '' ? [] : all.split(/\n(?=\S)/)).map((text) => {
      const [, name = '', line, message] = /^(.+?)\((\d+),\d+\): error ([^]*)/.exec(text) ?? [];
      if (!names.has(name)) throw new Error(`tsc failed outside the blocks: ${text}`);
      return { name, line: Number(line), message: message! };
    });
    // After a syntax error, tsc checks no types in any file.
    if (!found.some(({ name }) => name === canary.name))
      throw new Error(`tsc checked no types: ${all}`);
    return Map.groupBy(found, ({ name }) => name);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const canary = { name: 'canary.ts', text: `export const wrong: number = '';`, isFallback: false };

async function unpackPackage(folder: string): Promise<void> {
  mkdirSync(folder);
  await execa('tar', ['-xzf', await packInto(folder), '--strip-components=1'], { cwd: folder });
}

/** The checkout's other packages are above the project. */
function writeProject(project: string, files: readonly File[]): void {
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(project, '../node_modules'));
  const config = {
    extends: join(root, 'tsconfig.json'),
    compilerOptions: {
      noUnusedLocals: false,
      noUnusedParameters: false,
      paths: {},
      moduleDetection: 'legacy',
    },
    files: ['user-side.ts', ...files.map(({ name }) => name)],
    include: [],
  };
  writeFileSync(join(project, 'tsconfig.json'), JSON.stringify(config));
  writeFileSync(join(project, 'package.json'), JSON.stringify({ type: 'module' }));
  copyFileSync(join(root, 'test/fixtures/public-api/user-side.ts'), join(project, 'user-side.ts'));
  for (const { name, text } of files) {
    mkdirSync(dirname(join(project, name)), { recursive: true });
    writeFileSync(join(project, name), text);
  }
}
