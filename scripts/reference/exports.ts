/**
 * The names that a module exports, with the doc comments of their declarations. Sources are read as
 * text, which oxfmt has laid out in one way; an export in another form is an error.
 */
import { readFileSync } from 'node:fs';

export interface Exported {
  readonly name: string;
  /** The keyword of its declaration, or `namespace` for `export * as`. */
  readonly keyword: string;
  /** The first paragraph of the doc comment, on one line; empty if there is none. */
  readonly summary: string;
  /** The text of `@deprecated`. */
  readonly deprecated: string | undefined;
  readonly members: readonly Exported[];
}

const declaration = /^export (?:abstract |async )?(function|const|class|interface|type)\*? (\w+)/;
const list = /^export (?:type )?\{([^}]*)\} from '([^']+)'/;
const namespace = /^export \* as (\w+) from '([^']+)'/;

/** In the order of the source. */
export const exportsOf = (file: URL): readonly Exported[] => find(file, () => true);

function find(file: URL, isWanted: (name: string) => boolean): readonly Exported[] {
  const text = readFileSync(file, 'utf8');
  const found = [...text.matchAll(/^export /gm)].flatMap(({ index }): readonly Exported[] => {
    const before = text.slice(0, index);
    const statement = text.slice(index);
    const [, keyword, name] = declaration.exec(statement) ?? [];
    if (name !== undefined)
      return isWanted(name)
        ? [{ name, keyword: keyword!, ...lastComment(before), members: [] }]
        : [];
    const [, names, source] = list.exec(statement) ?? [];
    if (names !== undefined) return reexported(names, new URL(source!, file), before, isWanted);
    const [, alias, whole] = namespace.exec(statement) ?? [];
    if (alias === undefined)
      throw new Error(`${file.pathname}: cannot read ${statement.split('\n')[0]}`);
    const target = new URL(whole!, file);
    const opening = readFileSync(target, 'utf8').split(/(?<=\*\/\n)/)[0]!;
    return isWanted(alias)
      ? [{ name: alias, keyword: 'namespace', ...parsed(opening), members: exportsOf(target) }]
      : [];
  });
  // Overloads repeat a name, and the first has the comment.
  return found.filter(({ name }, at) => found.findIndex((each) => each.name === name) === at);
}

function reexported(
  names: string,
  source: URL,
  before: string,
  isWanted: (name: string) => boolean,
): readonly Exported[] {
  return names.split(',').flatMap((item) => {
    const [original = '', name = original] = item
      .trim()
      .replace(/^type /, '')
      .split(' as ');
    if (name === '' || !isWanted(name)) return [];
    const [declared] = find(source, (each) => each === original);
    if (declared === undefined) throw new Error(`${source.pathname} does not declare ${original}`);
    const own = lastComment(before);
    return [{ ...declared, name, deprecated: own.deprecated ?? declared.deprecated }];
  });
}

type Comment = Pick<Exported, 'summary' | 'deprecated'>;

/** The doc comment with which the text ends; line comments may follow it. */
function lastComment(before: string): Comment {
  const text = before.replace(/(\n\/\/.*)*\n$/, '');
  return parsed(text.endsWith('*/') ? text.slice(`\n${text}`.lastIndexOf('\n/**')) : '');
}

function parsed(comment: string): Comment {
  const text = comment
    .replaceAll(/^\/\*\*|\*\/\s*$/g, '')
    .replaceAll(/^ \* ?/gm, '')
    .trim();
  const oneLine = (lines: string): string => lines.replaceAll(/\s+/g, ' ').trim();
  const deprecated = /@deprecated\b([^@]*)/.exec(text)?.[1];
  return {
    summary: oneLine(text.split(/\n\n|(?:^|\s)@[a-z]+\s/)[0]!),
    deprecated: deprecated === undefined ? undefined : oneLine(deprecated),
  };
}
