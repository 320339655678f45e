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
      // Try the next source type.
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
