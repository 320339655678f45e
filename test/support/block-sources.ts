/**
 * Turns a TypeScript block of a page into source files. A block that begins with a file's name is
 * compiled as it stands. Any other may use the package's names without importing them, and may be
 * members of a definition. `…` stands for an omitted line, or for the contents of `{ … }`.
 */
import { parseSync } from 'rolldown/utils';
import { exportsOf } from '../../scripts/reference/exports.ts';

/** Statements or one member. It is right if one of its sources compiles. */
export type Part = readonly Source[];

export interface Source {
  /** The code follows `headerLines`. Line 1 fails if the member is not of this definition. */
  readonly text: string;
  /** An action or an invariant, which may have any name. */
  readonly isFallback: boolean;
}

export const headerLines = 2;

const definitions = [
  'SystemDefinition<any>',
  'RolesDefinition<any>',
  'RoleDefinition',
  'WorkloadDefinition<any>',
  'ActionsDefinition<any, string, number>',
  'NemesisDefinition',
  'Config',
].map((type) => `import('dsp-harness').${type}`);

/** Without queries, or any misspelt member with a string would pass as an invariant. */
const freelyNamed = ['actions', 'invariants'].map(
  (field) =>
    `Record<string, Exclude<NonNullable<import('dsp-harness').ActionsDefinition<any, string, number>['${field}']>[string], string>>`,
);

const main = exportsOf(new URL('../../src/index.ts', import.meta.url));
const assertions = exportsOf(new URL('../../src/assert/index.ts', import.meta.url));

/** The statement that provides each name. */
const implicit = new Map([
  ...main.flatMap(({ name: namespace, members }) =>
    members.map(({ name }) => {
      const value = `(await import('dsp-harness')).${namespace}.${name}`;
      return [name, `const ${name} = ${value};`] as const;
    }),
  ),
  ...assertions.map(({ name }) => [name, `import { ${name} } from 'dsp-harness/assert';`] as const),
  ...main.map(({ name, keyword }) => {
    const modifier = keyword === 'type' || keyword === 'interface' ? 'type ' : '';
    return [name, `import ${modifier}{ ${name} } from 'dsp-harness';`] as const;
  }),
]);

export const fileNameOf = (code: string): string | undefined =>
  /^\/\/ ([\w./-]+\.[cm]?ts)\n/.exec(code)?.[1];

/** Throws if the code is neither statements nor members. */
export function partsOf(written: string): readonly Part[] {
  const code = written
    .replaceAll('{ … }', '({} as never)')
    .replaceAll(/^ *…,?(?= *(\/\/.*)?$)/gm, '');
  const members = membersOf(code);
  if (members !== undefined) return members;
  const { errors } = parse(code);
  if (errors[0] !== undefined)
    throw new Error(`neither statements nor members of an object: ${errors[0].message}`);
  const header = fileNameOf(code) === undefined ? implicitNames(code, code) : '';
  return [[{ text: `\n${header} export {};\n${code}`, isFallback: false }]];
}

function membersOf(code: string): readonly Part[] | undefined {
  const importStatements = /^import [^;]*;/gm;
  const imports = (code.match(importStatements) ?? []).join(' ').replaceAll(/\/\/.*|\n/g, ' ');
  const object = `({${code.replaceAll(importStatements, onlyLineEnds)}\n})`;
  const { errors, program } = parse(object);
  const [statement] = program.body;
  if (errors.length > 0 || statement?.type !== 'ExpressionStatement') return undefined;
  const { expression } = statement;
  if (expression.type !== 'ObjectExpression' || expression.properties.length === 0)
    return undefined;
  return expression.properties.map((member) => {
    const lines =
      onlyLineEnds(object.slice(0, member.start)) + object.slice(member.start, member.end);
    const key = member.type === 'Property' ? object.slice(member.key.start, member.key.end) : '';
    const name = JSON.stringify(key.replaceAll(/^['"]|['"]$/g, ''));
    const header = `${imports} ${implicitNames(lines, imports)}`;
    return [...definitions, ...freelyNamed].map((type) => ({
      text: `${name} satisfies keyof ${type};\n${header} export const _: Partial<${type}> = {\n${lines}\n};`,
      isFallback: freelyNamed.includes(type),
    }));
  });
}

const parse = (code: string) =>
  parseSync('block.ts', code, { sourceType: 'module', preserveParens: false });

const onlyLineEnds = (text: string): string => text.replaceAll(/[^\n]/g, '');

/** Provides the package's names that occur in `code`, unless `statements` declare them. */
function implicitNames(code: string, statements: string): string {
  const declared = new Set(declaredBy(parse(statements).program.body));
  return [...new Set(code.match(/\w+/g))]
    .flatMap((name) => (declared.has(name) ? [] : (implicit.get(name) ?? [])))
    .join(' ');
}

/** The fields of syntax nodes that lead from a statement to the names that it binds. */
const bindings =
  'declaration declarations id specifiers local properties value elements left argument';

function declaredBy(node: unknown): readonly string[] {
  if (typeof node !== 'object' || node === null) return [];
  if (Array.isArray(node)) return node.flatMap(declaredBy);
  const fields = node as Readonly<Record<string, unknown>>;
  if (fields['type'] === 'Identifier') return [fields['name'] as string];
  return bindings.split(' ').flatMap((field) => declaredBy(fields[field]));
}
