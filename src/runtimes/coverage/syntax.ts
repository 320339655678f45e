/** Parses JavaScript and TypeScript into plain nodes. */
import { parseAst } from 'rolldown/parseAst';

export interface SyntaxNode {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly [field: string]: unknown;
}

/** Undefined for a file that is neither a module nor a script. */
export function parse(path: string, source: string): SyntaxNode | undefined {
  const lang = /\.[cm]?ts$/.test(path) ? 'ts' : path.endsWith('.tsx') ? 'tsx' : 'jsx';
  for (const sourceType of ['module', 'commonjs'] as const)
    try {
      return parseAst(source, { lang, sourceType }, path) as unknown as SyntaxNode;
    } catch {
      // Try the next.
    }
  return undefined;
}

export const isNode = (value: unknown): value is SyntaxNode =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value;

export const childrenOf = (node: SyntaxNode): SyntaxNode[] =>
  Object.values(node).flat().filter(isNode);

/** `catch` for `promise.catch(…)`, and `f` for `f(…)` and for `(0, module.f)(…)`. */
export function calleeOf(call: SyntaxNode): string | undefined {
  const callee = call['callee'] as SyntaxNode;
  const last = (callee['expressions'] as SyntaxNode[] | undefined)?.at(-1) ?? callee;
  return ((last['property'] as SyntaxNode | undefined) ?? last)['name'] as string | undefined;
}

/** Offsets of the first character of each line. */
export const lineStartsOf = (text: string): number[] => [
  0,
  ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1),
];

/** The number of sorted values that are below `limit`. */
export function countBelow(sorted: ArrayLike<number>, limit: number): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (sorted[middle]! < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Lines count from 1, columns from 0. */
export function positionAt(lineStarts: readonly number[], offset: number) {
  const line = countBelow(lineStarts, offset + 1);
  return { line, column: offset - lineStarts[line - 1]! };
}
