/** The names that a module exports, with the doc comments of their declarations. */
import { readFileSync } from 'node:fs';
import { type ESTree, type ParseResult, parseSync } from 'rolldown/utils';

export interface Exported {
  readonly name: string;
  /** The keyword of its declaration, or `namespace` for `export * as`. */
  readonly keyword: string;
  /** The first paragraph of the doc comment, on one line; empty if there is none. */
  readonly summary: string;
  readonly members: readonly Exported[];
}

/** In the order of the source. */
export const exportsOf = (file: URL): readonly Exported[] => find(file, () => true);

function find(file: URL, isWanted: (name: string) => boolean): readonly Exported[] {
  const { text, program, comments } = sourceOf(file);
  const found = program.body.flatMap((statement, at): readonly Exported[] => {
    if (!statement.type.startsWith('Export')) return [];
    const previousEnd = program.body[at - 1]?.end ?? 0;
    const comment = comments.findLast(
      ({ type, start, end }) => type === 'Block' && start >= previousEnd && end <= statement.start,
    );
    // A blank line ends the comment of a module.
    const isAttached = comment && !text.slice(comment.end, statement.start).includes('\n\n');
    const summary = summaryOf(isAttached ? comment.value : '');
    if (statement.type === 'ExportAllDeclaration' && statement.exported) {
      const name = nameOf(statement.exported);
      if (!isWanted(name)) return [];
      const target = new URL(statement.source.value, file);
      const opening = summaryOf(sourceOf(target).comments[0]?.value ?? '');
      return [{ name, keyword: 'namespace', summary: opening, members: exportsOf(target) }];
    }
    if (statement.type === 'ExportNamedDeclaration' && statement.source) {
      const source = new URL(statement.source.value, file);
      return statement.specifiers
        .filter(({ exported }) => isWanted(nameOf(exported)))
        .map((specifier) => reexported(specifier, source));
    }
    const declared = statement.type === 'ExportNamedDeclaration' ? statement.declaration : null;
    const keyword = declared && keywords[declared.type];
    const named = declared?.type === 'VariableDeclaration' ? declared.declarations[0] : declared;
    if (!keyword || named?.id?.type !== 'Identifier')
      throw new Error(
        `${file.pathname}: cannot read ${text.slice(statement.start).split('\n')[0]}`,
      );
    const { name } = named.id;
    return isWanted(name) ? [{ name, keyword, summary, members: [] }] : [];
  });
  // Overloads repeat a name, and the first has the comment.
  return found.filter(({ name }, at) => found.findIndex((each) => each.name === name) === at);
}

const keywords: Readonly<Record<string, string>> = {
  FunctionDeclaration: 'function',
  TSDeclareFunction: 'function',
  VariableDeclaration: 'const',
  ClassDeclaration: 'class',
  TSInterfaceDeclaration: 'interface',
  TSTypeAliasDeclaration: 'type',
};

/** Keyed by the text. A module is visited once for each name that is exported from it. */
const syntax = new Map<string, ParseResult>();

function sourceOf(file: URL) {
  const text = readFileSync(file, 'utf8');
  const { program, comments } = syntax.getOrInsertComputed(text, () =>
    parseSync(file.pathname, text),
  );
  return { text, program, comments };
}

const nameOf = (node: ESTree.ModuleExportName): string =>
  node.type === 'Literal' ? node.value : node.name;

function reexported({ local, exported }: ESTree.ExportSpecifier, source: URL): Exported {
  const original = nameOf(local);
  const [declared] = find(source, (each) => each === original);
  if (declared === undefined) throw new Error(`${source.pathname} does not declare ${original}`);
  return { ...declared, name: nameOf(exported) };
}

function summaryOf(comment: string): string {
  const text = comment.replaceAll(/^ ?\* ?/gm, '').trim();
  const [paragraph] = text.split(/\n\n|(?:^|\s)@[a-z]+\s/);
  return paragraph!.replaceAll(/\s+/g, ' ').trim();
}
