/**
 * Reads the types of findings from the source. `Finding.type` is any string, because users write
 * checkers too, so no registry or compiler knows the built-in ones.
 *
 * A name counts if it is the `type` of an object that may be a finding, or an argument for a
 * parameter called `type`. Conditionals and constants are followed. A name that is computed in
 * another way is missed, so its module must export a list for the test of `dsp explain`.
 */
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseAst } from 'rolldown/parseAst';
import { readPages, root } from '../../scripts/reference/pages.ts';

// oxlint-disable-next-line no-explicit-any -- a walk over all kinds of syntax node
type SyntaxNode = Record<string, any>;

interface Module {
  readonly path: string;
  readonly nodes: readonly SyntaxNode[];
  /** Its functions and variables. One name may be declared in several scopes. */
  readonly declared: ReadonlyMap<string, readonly SyntaxNode[]>;
  /** The file that each imported name comes from. */
  readonly imported: ReadonlyMap<string, string>;
}

const sources =
  '{checkers,workloads,src/{core/findings,core/model,judge,run,services,sweep}}/**/*.ts';
const fieldsOfFindings = new Set(['summary', 'entries', 'warning', 'title', 'message', 'why']);

/** Methods of other modules, with the position of their argument `type`. */
const typeArguments = new Map([
  ['warn', 0],
  ['markInconclusive', 1],
]);

/** Each type with the files that report it. */
export function findingTypesInSource(): Map<string, string[]> {
  const paths = globSync(sources, { cwd: root }).filter((path) => !isTest(path));
  const modules = new Map(paths.map((path) => [path, moduleAt(path)]));
  const found = new Map<string, string[]>();
  for (const module of modules.values()) {
    const lookUp = (name: string): readonly SyntaxNode[] =>
      module.declared.get(name) ??
      modules.get(module.imported.get(name)!)?.declared.get(name) ??
      [];
    const values = module.nodes.flatMap((node) => typeValuesOf(node, module.path, lookUp));
    for (const type of new Set(values.flatMap((value) => stringsOf(value, lookUp, new Set()))))
      found.set(type, [...(found.get(type) ?? []), module.path]);
  }
  return found;
}

/** The text of the modules that may name a step or a finding, without their descriptions. */
export const productSource = (): string =>
  readPages(sources)
    .filter(({ path }) => !isTest(path))
    .map(({ text }) => text)
    .join('\n');

const isTest = (path: string): boolean => /\.(test|fixture)\.ts$/.test(path);

type LookUp = (name: string) => readonly SyntaxNode[];

function moduleAt(path: string): Module {
  const nodes: SyntaxNode[] = [];
  const visit = (node: unknown): void => {
    if (typeof node !== 'object' || node === null) return;
    if ('type' in node) nodes.push(node);
    for (const child of Object.values(node)) visit(child);
  };
  visit(parseAst(readFileSync(join(root, path), 'utf8'), { lang: 'ts' }, path));
  const declared = new Map<string, SyntaxNode[]>();
  for (const node of nodes) {
    const [name, value] = declarationOf(node) ?? [];
    if (name && value) declared.set(name, [...(declared.get(name) ?? []), value]);
  }
  const imports = nodes.filter(({ type }) => type === 'ImportDeclaration');
  const imported = imports.flatMap(({ specifiers, source }) =>
    specifiers.map(({ local }: SyntaxNode) => [local.name, join(dirname(path), source.value)]),
  );
  return { path, nodes, declared, imported: new Map(imported) };
}

function declarationOf(node: SyntaxNode): [string, SyntaxNode] | undefined {
  if (node['type'] === 'VariableDeclarator') return [node['id'].name, node['init']];
  if (node['type'] === 'FunctionDeclaration') return [node['id'].name, node];
  if (node['type'] === 'MethodDefinition') return [node['key'].name, node['value']];
  if (node['type'] !== 'ClassDeclaration') return undefined;
  const members: SyntaxNode[] = node['body'].body;
  return [node['id'].name, members.find(({ kind }) => kind === 'constructor')?.['value']];
}

/** The expressions that a node passes on as the type of a finding. */
function typeValuesOf(node: SyntaxNode, path: string, lookUp: LookUp): SyntaxNode[] {
  // The explorer's blind spots are pairs of a type and a reason.
  if (node['type'] === 'ArrayExpression' && path.endsWith('explore/blind-spots.ts'))
    return node['elements'].slice(0, 1);
  if (node['type'] === 'ObjectExpression') {
    const properties: SyntaxNode[] = node['properties'];
    const mayBeFinding =
      path.startsWith('checkers/') || properties.some(({ key }) => fieldsOfFindings.has(key?.name));
    return mayBeFinding
      ? properties.filter(({ key }) => key?.name === 'type').map(({ value }) => value)
      : [];
  }
  if (node['type'] !== 'CallExpression' && node['type'] !== 'NewExpression') return [];
  const { name, property } = node['callee'];
  const position = property?.type === 'Identifier' ? typeArguments.get(property.name) : undefined;
  if (position !== undefined) return node['arguments'].slice(position, position + 1);
  return lookUp(name ?? property?.name).flatMap(({ params = [] }) => {
    const index = params.findIndex((param: SyntaxNode) => param['name'] === 'type');
    return node['arguments'][index] ?? [];
  });
}

function stringsOf(node: SyntaxNode, lookUp: LookUp, visited: Set<SyntaxNode>): string[] {
  if (visited.has(node)) return [];
  visited.add(node);
  const inAll = (nodes: readonly SyntaxNode[]): string[] =>
    nodes.flatMap((each) => stringsOf(each, lookUp, visited));
  switch (node['type']) {
    case 'Literal':
      return typeof node['value'] === 'string' && /^[\w-]+$/.test(node['value'])
        ? [node['value']]
        : [];
    case 'ConditionalExpression':
      return inAll([node['consequent'], node['alternate']]);
    case 'TSAsExpression':
      return inAll([node['expression']]);
    case 'Identifier':
      return inAll(lookUp(node['name']));
    default:
      return [];
  }
}
