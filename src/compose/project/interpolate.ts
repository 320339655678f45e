/**
 * Substitutes variables as Compose does: `$A`, `${A}`, `${A:-default}`, `${A:+alternative}`,
 * `${A:?message}`, the last three also without the colon and nested, and `$$` for a dollar sign.
 */
import { usageError } from '../../core/errors.ts';
import { checkLimit } from './limits.ts';

export interface VariableLookup {
  get(name: string): string | undefined;
  /** Called for a variable that has no value and no default, and so becomes an empty string. */
  onUnset?(name: string): void;
  /** Receives the length of each result, and may throw to enforce a limit. */
  readonly countCharacters?: (length: number) => void;
}

/** Returns `template` with its variables substituted. `depth` counts the enclosing `${…}`. */
export function interpolate(template: string, variables: VariableLookup, depth = 0): string {
  checkLimit('depth', depth);
  // Matches `$$`, `$NAME`, or the opening `${`.
  const reference = /\$(?:\$|([A-Za-z_]\w*)|\{)/g;
  let result = '';
  // The offset up to which the template is consumed. The search resumes there.
  let end = 0;
  for (let match; (match = reference.exec(template)) !== null; reference.lastIndex = end) {
    result += template.slice(end, match.index);
    end = reference.lastIndex;
    if (match[0] === '$$') result += '$';
    else if (match[1] !== undefined) result += valueOf(match[1], variables);
    else {
      const close = closingBrace(template, end);
      result += evaluate(template.slice(end, close), variables, depth + 1);
      end = close + 1;
    }
    checkLimit('valueLength', result.length);
  }
  variables.countCharacters?.(result.length + template.length - end);
  return result + template.slice(end);
}

/**
 * Returns the index of the `}` that closes a `${` whose content begins at `start`. Braces nest, so
 * that a default may be JSON: `${A:-{"b":1}}`. If they do not balance, the last `}` is used.
 */
function closingBrace(template: string, start: number): number {
  let depth = 1;
  for (let index = start; index < template.length; index++) {
    if (template[index] === '{') depth++;
    if (template[index] === '}' && --depth === 0) return index;
  }
  const last = template.lastIndexOf('}');
  if (last >= start) return last;
  throw usageError('"${" is not closed', dollarHint);
}

/** Evaluates the text between `${` and `}`. */
function evaluate(expression: string, variables: VariableLookup, depth: number): string {
  const match = /^([A-Za-z_]\w*)(?:(:?)([-+?])([^]*))?$/.exec(expression);
  if (match === null)
    throw usageError(`${JSON.stringify(`\${${expression}}`)} is not a valid variable`, dollarHint);
  const [, name = '', colon, operator, operand = ''] = match;
  if (operator === undefined) return valueOf(name, variables);
  const value = variables.get(name);
  // With a colon, an empty value counts as unset.
  const isSet = value !== undefined && (colon === '' || value !== '');
  if (operator === '+') return isSet ? interpolate(operand, variables, depth) : '';
  if (isSet) return value;
  const fallback = interpolate(operand, variables, depth);
  if (operator === '-') return fallback;
  throw usageError(
    `the variable ${name} is required${fallback === '' ? '' : ` (${fallback})`}`,
    'set it in the environment or in .env',
  );
}

function valueOf(name: string, variables: VariableLookup): string {
  const value = variables.get(name);
  if (value === undefined) variables.onUnset?.(name);
  return value ?? '';
}

const dollarHint = 'write $$ for a dollar sign';
