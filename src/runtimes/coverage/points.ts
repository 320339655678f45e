/**
 * Finds the points of a source file at which coverage is counted: statements, functions, branches
 * and `catch` clauses. They depend only on the source text, so a run's coverage is one list of
 * counts per file.
 */
import { calleeOf, childrenOf, isNode, parse, type SyntaxNode } from './syntax.ts';

export interface CoveragePoint {
  readonly kind: 'statement' | 'function' | 'branch' | 'catch';
  /** `start` and `end` delimit the range that a report shows. */
  readonly start: number;
  readonly end: number;
  /** The offset of the point's first code, at which V8's count is looked up. */
  readonly at: number;
  /** The number of functions around `at`. */
  readonly depth: number;
  /** The index of the nearest enclosing function, branch or `catch`; -1 for none. */
  readonly parent: number;
  /** The start of the `if`, `switch` or expression that a branch belongs to. */
  readonly choice?: number;
  /** Set for a missing `else`, which has no code: the index of the `then` branch. */
  readonly instead?: number;
  /** Set for a `catch` clause, and for a function that is passed as an error callback. */
  readonly isHandler?: true;
  readonly name?: string;
}

type Nesting = Pick<CoveragePoint, 'depth' | 'parent'>;

const statement =
  /^(Expression|Return|Throw|Break|Continue|If|Switch|Try|For|ForIn|ForOf|While|DoWhile)Statement$|^VariableDeclaration$/;
const functions = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;

/** Returns the points in a fixed order, parents first. A file that cannot be parsed has none. */
export function pointsOf(path: string, source: string): CoveragePoint[] {
  const points: CoveragePoint[] = [];
  // The syntax nodes that are passed as error callbacks. A call is visited before its arguments.
  const handlers = new Set<unknown>();
  // Adds a point, and returns the nesting for the code inside it.
  const add = (
    kind: CoveragePoint['kind'],
    node: SyntaxNode,
    nesting: Nesting,
    overrides: Partial<CoveragePoint> = {},
  ) => {
    const { start, end } = node;
    const parent = points.push({ kind, start, end, at: start, ...nesting, ...overrides }) - 1;
    return { depth: nesting.depth, parent };
  };
  // Adds a branch for each arm, and one for the missing `else` of an `if`.
  const visitChoice = (node: SyntaxNode, arms: readonly SyntaxNode[], nesting: Nesting): void => {
    for (const child of childrenOf(node)) if (!arms.includes(child)) visit(child, nesting);
    const first = points.length;
    for (const arm of arms)
      visit(arm, add('branch', arm, nesting, { at: firstCodeOffset(arm), choice: node.start }));
    if (node.type === 'IfStatement' && arms.length === 1)
      add('branch', node, nesting, { choice: node.start, instead: first });
  };
  function visit(node: SyntaxNode, outer: Nesting, parentNode?: SyntaxNode): void {
    let nesting = outer;
    if (node['declare'] === true) return;
    if (statement.test(node.type) && !node['directive']) add('statement', node, nesting);
    if (node.type === 'CallExpression') handlers.add(errorHandlerIn(node));
    const { body } = node;
    if (node.type === 'CatchClause')
      nesting = add('catch', node, nesting, {
        at: firstCodeOffset(body as SyntaxNode),
        isHandler: true,
      });
    else if (functions.test(node.type) && isNode(body))
      nesting = add(
        'function',
        node,
        { ...nesting, depth: nesting.depth + 1 },
        {
          at: firstCodeOffset(body),
          ...(handlers.has(node) && { isHandler: true }),
          name: nameOf(node, parentNode),
        },
      );
    const arms = armsOf(node);
    if (arms.length > 0) return visitChoice(node, arms, nesting);
    for (const child of childrenOf(node)) visit(child, nesting, node);
  }
  const program = parse(path, source);
  if (program !== undefined) visit(program, { depth: 0, parent: -1 });
  return points;
}

/** Returns the children that run only conditionally. Empty unless the node is a choice. */
function armsOf(node: SyntaxNode): SyntaxNode[] {
  if (node.type === 'LogicalExpression') return [node['right'] as SyntaxNode];
  if (node.type === 'SwitchStatement')
    return (node['cases'] as SyntaxNode[]).filter((arm) => statementsOf(arm).length > 0);
  const isChoice = node.type === 'IfStatement' || node.type === 'ConditionalExpression';
  return isChoice ? [node['consequent'], node['alternate']].filter(isNode) : [];
}

const statementsOf = (node: SyntaxNode): SyntaxNode[] =>
  (node[node.type === 'SwitchCase' ? 'consequent' : 'body'] as SyntaxNode[]) ?? [];

/** A compiler may remove braces, so a block counts where its first statement does. */
function firstCodeOffset(node: SyntaxNode): number {
  if (node.type !== 'BlockStatement' && node.type !== 'SwitchCase') return node.start;
  const first = statementsOf(node).find(({ type }) => !/^(TS|Function)/.test(type));
  return first === undefined ? node.start : firstCodeOffset(first);
}

/** Returns the argument that handles errors, as in `.catch(f)` or `.on('error', f)`. */
function errorHandlerIn(call: SyntaxNode): SyntaxNode | undefined {
  const [first, second] = call['arguments'] as SyntaxNode[];
  const name = calleeOf(call);
  if (name === 'catch' || name === 'setErrorHandler') return first;
  const isOnError = (name === 'on' || name === 'once') && first?.['value'] === 'error';
  if (name === 'then' || isOnError) return second;
  // Express recognises error handlers by their four parameters.
  return name === 'use' && (first?.['params'] as unknown[])?.length === 4 ? first : undefined;
}

function nameOf(node: SyntaxNode, parentNode: SyntaxNode | undefined): string {
  const named = (node['id'] ?? parentNode?.['key'] ?? parentNode?.['id']) as SyntaxNode | undefined;
  return typeof named?.['name'] === 'string' ? named['name'] : 'anonymous';
}
