/**
 * Turns an ES module into the body of a function. Its imports become variables, and each assignment
 * to an exported variable calls `$dspSet`, which updates those of its importers. So reading an
 * import costs nothing, and the code keeps its names.
 *
 * `$dspSet(result, ...indexes)` publishes the variables with these indexes and returns `result`.
 * For example, if `n` is exported variable 0, then `n += 1` becomes `$dspSet(n += 1,0)`.
 */
import type { ESTree } from 'rolldown/utils';
import type { Edits } from './edits.ts';
import { importName } from './scoped-code.ts';

/**
 * An export of another module: that module's index in `requests`, and the export's name. Without a
 * name it refers to the module's namespace.
 */
export type Reference = readonly [request: number, name?: string];

export interface ModuleShape {
  /** The specifiers of its static imports and re-exports, in source order. */
  readonly requests: string[];
  /** Its imports, by the name of the local variable. */
  readonly imports: Map<string, Reference>;
  /** The exported variables, numbered from 0. */
  readonly variables: Map<string, number>;
  /** By exported name: the index of a local variable, or the origin of a re-export. */
  readonly exports: Map<string, number | Reference>;
  /** The indexes in `requests` of the modules behind `export *`. */
  readonly stars: number[];
  /** The variables that are function declarations, and so exist before the module runs. */
  readonly hoisted: number[];
  hasTopLevelAwait: boolean;
}

/** The variable of a default export that has no name. */
export const defaultName = '$dspDefault';

type Statement = ESTree.Program['body'][number];

/**
 * Records the module's imports and exports, and adds the edits that remove their syntax. Each pass
 * needs the complete result of the one before it.
 */
export function rewriteModule({ body }: ESTree.Program, edits: Edits): ModuleShape {
  const rewriter = new Rewriter(edits);
  for (const statement of body) rewriter.readLinks(statement);
  for (const statement of body) rewriter.readExports(statement);
  for (const statement of body) rewriter.rewrite(statement);
  return rewriter.shape;
}

class Rewriter {
  readonly shape: ModuleShape = {
    requests: [],
    imports: new Map(),
    variables: new Map(),
    exports: new Map(),
    stars: [],
    hoisted: [],
    hasTopLevelAwait: false,
  };
  readonly #edits: Edits;

  constructor(edits: Edits) {
    this.#edits = edits;
  }

  /** Records a statement with a `from` clause or a bare import. */
  readLinks(node: Statement): void {
    if (!('source' in node) || node.source === null) return;
    const { requests, imports, exports, stars } = this.shape;
    const request = requests.push(node.source.value) - 1;
    if (node.type === 'ExportAllDeclaration') {
      if (node.exported === null) stars.push(request);
      else exports.set(nameOf(node.exported), [request]);
      return;
    }
    for (const each of node.specifiers) {
      const local = nameOf(each.local);
      if (each.type === 'ExportSpecifier') exports.set(nameOf(each.exported), [request, local]);
      else if (each.type === 'ImportSpecifier')
        imports.set(local, [request, nameOf(each.imported)]);
      else if (each.type === 'ImportDefaultSpecifier') imports.set(local, [request, 'default']);
      else imports.set(local, [request]);
    }
  }

  /** Records the exports of a statement without a `from` clause. */
  readExports(node: Statement): void {
    if (node.type === 'ExportDefaultDeclaration')
      this.#export('default', declaredBy(node.declaration)[0] ?? defaultName);
    if (node.type !== 'ExportNamedDeclaration' || node.source !== null) return;
    for (const name of declaredBy(node.declaration)) this.#export(name, name);
    for (const { exported, local } of node.specifiers)
      this.#export(nameOf(exported), nameOf(local));
  }

  /** Exports a local name. If that name is an import, this is a re-export and needs no variable. */
  #export(name: string, local: string): void {
    const { imports, variables, exports } = this.shape;
    if (!imports.has(local) && !variables.has(local)) variables.set(local, variables.size);
    exports.set(name, imports.get(local) ?? variables.get(local)!);
  }

  /** Edits one top-level statement, so that it is valid in a function and publishes its exports. */
  rewrite(statement: Statement): void {
    const node = 'declaration' in statement ? statement.declaration : statement;
    // A statement that only imports or exports names is blanked out.
    if (node === null || node.type === 'ImportDeclaration' || node.type === 'ExportAllDeclaration')
      return this.#edits.overwrite(statement.start, statement.end, ';');
    // A declaration loses its `export` or `export default` keywords.
    if (node !== statement) this.#edits.overwrite(statement.start, node.start, ';');
    const isAnonymous =
      statement.type === 'ExportDefaultDeclaration' && declaredBy(node).length === 0;
    const variables = this.#exported(isAnonymous ? [defaultName] : declaredBy(node));
    const isFunction = node.type === 'FunctionDeclaration';
    if (isFunction) this.shape.hoisted.push(...variables);
    // An anonymous default export needs a variable. An expression becomes `const
    // $dspDefault={default:EXPRESSION}.default`, which names a class or an arrow function
    // `default`. A function declaration gets the variable's name, so that it is still hoisted.
    if (isAnonymous && !isFunction)
      this.#edits.insert(node.start, `const ${defaultName}={default:`);
    if (isAnonymous && isFunction) this.#edits.insert(this.#parametersOf(node), ` ${defaultName}`);
    this.#visit(node, statement, true);
    if (isAnonymous && !isFunction) this.#edits.insert(node.end, '}.default;');
    // Publishes a class or a default expression. `#visit` has handled variable declarations.
    if (variables.length > 0 && !isFunction && node.type !== 'VariableDeclaration')
      this.#edits.insert(node.end, `$dspSet(0,${variables.join()});`);
  }

  /** The offset of a function's `(`. */
  #parametersOf({ start }: ESTree.Node): number {
    // Matches everything up to the first `(` outside of comments.
    const header = /(?:\/\*[^]*?\*\/|\/\/.*|[^(])*/y;
    header.lastIndex = start;
    return start + header.exec(this.#edits.source)![0].length;
  }

  /**
   * The indexes of those names that are exported variables. Scopes are not analysed, so an inner
   * variable with the same name causes a needless update, which does no harm.
   */
  #exported(names: readonly string[]): number[] {
    return names.flatMap((name) => this.shape.variables.get(name) ?? []);
  }

  /**
   * Walks a syntax tree. It detects a top-level `await`, redirects `import()` and `import.meta` to
   * the loader, and wraps assignments to exported variables. `isTopLevel` is false in functions.
   */
  #visit(node: ESTree.Node, parent: ESTree.Node, isTopLevel: boolean): void {
    if (isTopLevel && awaits(node)) this.shape.hasTopLevelAwait = true;
    if (
      node.type === 'ImportExpression' ||
      (node.type === 'MetaProperty' && node.meta.name === 'import')
    )
      this.#edits.overwrite(node.start, node.start + importName.length, importName);
    const around = this.#updateAround(node, parent, isTopLevel);
    if (around?.[0]) this.#edits.insert(node.start, around[0]);
    const areChildrenTopLevel = isTopLevel && !('params' in node);
    for (const value of Object.values(node) as unknown[]) {
      if (isNode(value)) this.#visit(value, node, areChildrenTopLevel);
      else if (Array.isArray(value))
        for (const each of value) if (isNode(each)) this.#visit(each, node, areChildrenTopLevel);
    }
    if (around === undefined) return;
    // Without its semicolon, a next line that begins with `(` or `[` would continue the call.
    const endsStatement = parent.end === node.end && this.#isBeforeBracket(node.end);
    this.#edits.insert(node.end, around[1] + (endsStatement && around[1] !== '}' ? ';' : ''));
  }

  /** Whether the next token, after white space and comments, is `(`, `[` or a backtick. */
  #isBeforeBracket(offset: number): boolean {
    const bracket = /(?:\s|\/\/.*(?!.)|\/\*(?:(?!\*\/)[^])*\*\/)*[([`]/y;
    bracket.lastIndex = offset;
    return bracket.test(this.#edits.source);
  }

  /** If the node assigns to exported variables, returns the code to insert before and after it. */
  #updateAround(
    node: ESTree.Node,
    parent: ESTree.Node,
    isTopLevel: boolean,
  ): [string, string] | undefined {
    // `for (exported of …)` assigns in each iteration, so the loop's body begins with the update.
    const isLoopBody =
      (parent.type === 'ForOfStatement' || parent.type === 'ForInStatement') &&
      parent.body === node;
    const target = isLoopBody ? parent.left : targetOf(node, isTopLevel);
    const variables = target && this.#exported(namesIn(target)).join();
    if (!variables) return undefined;
    if (isLoopBody) return [`{$dspSet(0,${variables});`, '}'];
    if (node.type !== 'VariableDeclarator') return [' $dspSet(', `,${variables})`];
    // A declaration gets an extra dummy declarator that does the update. Wrapping the initial value
    // instead would publish before the assignment, and leave a function without its name.
    return ['', `,$dsp${node.end}=$dspSet(null,${variables})`];
  }
}

const isNode = (value: unknown): value is ESTree.Node =>
  typeof value === 'object' && value !== null && 'type' in value;

const nameOf = (node: ESTree.ModuleExportName | ESTree.BindingIdentifier): string =>
  node.type === 'Identifier' ? node.name : node.value;

const awaits = (node: ESTree.Node): boolean =>
  node.type === 'AwaitExpression' ||
  (node.type === 'ForOfStatement' && node.await) ||
  (node.type === 'VariableDeclaration' && node.kind === 'await using');

/** The pattern that the node assigns to, if it is an assignment or a top-level initialization. */
function targetOf(node: ESTree.Node, isTopLevel: boolean): ESTree.Node | undefined {
  if (node.type === 'AssignmentExpression') return node.left;
  if (node.type === 'UpdateExpression') return node.argument;
  return isTopLevel && node.type === 'VariableDeclarator' && node.init ? node.id : undefined;
}

function declaredBy(node: ESTree.Node | null): string[] {
  if (node?.type === 'VariableDeclaration') return namesIn(node);
  const isNamed = node?.type === 'FunctionDeclaration' || node?.type === 'ClassDeclaration';
  return isNamed ? namesIn(node.id) : [];
}

/** The variables that a pattern assigns. */
function namesIn(node: ESTree.Node | null): string[] {
  if (node === null) return [];
  if (node.type === 'Identifier') return [node.name];
  if (node.type === 'VariableDeclaration')
    return node.declarations.flatMap(({ id }) => namesIn(id));
  if (node.type === 'ObjectPattern') return node.properties.flatMap(namesIn);
  if (node.type === 'ArrayPattern') return node.elements.flatMap(namesIn);
  if (node.type === 'Property') return namesIn(node.value);
  if (node.type === 'AssignmentPattern') return namesIn(node.left);
  if (node.type === 'RestElement') return namesIn(node.argument);
  return node.type === 'ParenthesizedExpression' ? namesIn(node.expression) : [];
}
