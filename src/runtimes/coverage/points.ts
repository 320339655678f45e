/**
 * The points of a source file at which coverage is counted: statements, functions and branches.
 * They follow from the text alone, so a run's coverage is one list of numbers for each file.
 */
import { calleeOf, childrenOf, isNode, parse, type SyntaxNode } from './syntax.ts';

export interface Point {
  readonly kind: 'statement' | 'function' | 'branch' | 'catch';
  /** What a report shows. */
  readonly start: number;
  readonly end: number;
  /** Where its own code begins. */
  readonly at: number;
  /** The number of functions around `at`. */
  readonly depth: number;
  /** The nearest function, branch or `catch` around it; -1 for none. */
  readonly parent: number;
  /** The start of the `if`, `switch` or expression that a branch belongs to. */
  readonly choice?: number;
  /** For a missing `else`, which has no code: the point of the other branch. */
  readonly instead?: number;
  readonly isHandler?: true;
  readonly name?: string;
}

type Place = Pick<Point, 'depth' | 'parent'>;

const statement =
  /^(Expression|Return|Throw|Break|Continue|If|Switch|Try|For|ForIn|ForOf|While|DoWhile)Statement$|^VariableDeclaration$/;
const functions = /^(FunctionDeclaration|FunctionExpression|ArrowFunctionExpression)$/;

export function pointsOf(path: string, source: string): Point[] {
  const points: Point[] = [];
  const handlers = new Set<unknown>();
  const add = (kind: Point['kind'], node: SyntaxNode, place: Place, more: Partial<Point> = {}) => {
    const { start, end } = node;
    const parent = points.push({ kind, start, end, at: start, ...place, ...more }) - 1;
    return { depth: place.depth, parent };
  };
  const visitChoice = (node: SyntaxNode, arms: readonly SyntaxNode[], place: Place): void => {
    for (const child of childrenOf(node)) if (!arms.includes(child)) visit(child, place);
    const first = points.length;
    for (const arm of arms)
      visit(arm, add('branch', arm, place, { at: codeOf(arm), choice: node.start }));
    if (node.type === 'IfStatement' && arms.length === 1)
      add('branch', node, place, { choice: node.start, instead: first });
  };
  function visit(node: SyntaxNode, around: Place, holder?: SyntaxNode): void {
    let place = around;
    if (node['declare'] === true) return;
    if (statement.test(node.type) && !node['directive']) add('statement', node, place);
    if (node.type === 'CallExpression') handlers.add(errorHandlerIn(node));
    const { body } = node;
    if (node.type === 'CatchClause')
      place = add('catch', node, place, { at: codeOf(body as SyntaxNode), isHandler: true });
    else if (functions.test(node.type) && isNode(body))
      place = add(
        'function',
        node,
        { ...place, depth: place.depth + 1 },
        {
          at: codeOf(body),
          ...(handlers.has(node) && { isHandler: true }),
          name: nameOf(node, holder),
        },
      );
    const arms = armsOf(node);
    if (arms.length > 0) return visitChoice(node, arms, place);
    for (const child of childrenOf(node)) visit(child, place, node);
  }
  const program = parse(path, source);
  if (program !== undefined) visit(program, { depth: 0, parent: -1 });
  return points;
}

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
function codeOf(node: SyntaxNode): number {
  if (node.type !== 'BlockStatement' && node.type !== 'SwitchCase') return node.start;
  const first = statementsOf(node).find(({ type }) => !/^(TS|Function)/.test(type));
  return first === undefined ? node.start : codeOf(first);
}

function errorHandlerIn(call: SyntaxNode): SyntaxNode | undefined {
  const [first, second] = call['arguments'] as SyntaxNode[];
  const name = calleeOf(call);
  if (name === 'catch' || name === 'setErrorHandler') return first;
  const isOnError = (name === 'on' || name === 'once') && first?.['value'] === 'error';
  if (name === 'then' || isOnError) return second;
  // Express knows its error handlers by their four parameters.
  return name === 'use' && (first?.['params'] as unknown[])?.length === 4 ? first : undefined;
}

function nameOf(node: SyntaxNode, holder: SyntaxNode | undefined): string {
  const named = (node['id'] ?? holder?.['key'] ?? holder?.['id']) as SyntaxNode | undefined;
  return typeof named?.['name'] === 'string' ? named['name'] : 'anonymous';
}
