/** Evaluates the `if` of a GitLab rule (https://docs.gitlab.com/ci/jobs/job_rules/). */

/** Undefined for a variable that is not set. */
export type ValueOf = (name: string) => string | undefined;

const tokenForm =
  /\$\{?\w+\}?|"[^"]*"|'[^']*'|\/(?:\\.|[^\\/])*\/[a-zA-Z]*|null|[=!][=~]|&&|\|\||[()!]/g;

/** Lazy, so that a variable is only looked up if the result depends on it. */
type Test = () => boolean;

export function holds(condition: string, valueOf: ValueOf): boolean {
  const tokens: string[] = condition.match(tokenForm) ?? [];
  const take = (...wanted: string[]): string | undefined =>
    wanted.includes(tokens[0] ?? '') ? tokens.shift() : undefined;

  function anyOf(): Test {
    const tests = [allOf()];
    while (take('||')) tests.push(allOf());
    return () => tests.some((test) => test());
  }

  function allOf(): Test {
    const tests = [term()];
    while (take('&&')) tests.push(term());
    return () => tests.every((test) => test());
  }

  function term(): Test {
    if (take('!')) {
      const negated = term();
      return () => !negated();
    }
    if (take('(')) {
      const inner = anyOf();
      take(')');
      return inner;
    }
    const left = tokens.shift();
    const operator = take('==', '!=', '=~', '!~');
    if (operator === undefined) return () => Boolean(operand(left, valueOf));
    const right = tokens.shift();
    const compare = operator.endsWith('~') ? matches : Object.is;
    return () =>
      compare(operand(left, valueOf), operand(right, valueOf)) === operator.startsWith('=');
  }

  return anyOf()();
}

function operand(token: string | undefined, valueOf: ValueOf): string | undefined {
  if (token === undefined || token === 'null') return undefined;
  if (token.startsWith('$')) return valueOf(token.replaceAll(/\W/g, ''));
  return token.startsWith('/') ? token : token.slice(1, -1);
}

/** `pattern` has its slashes, also as the value of a variable. */
function matches(text = '', pattern = ''): boolean {
  const [, source, flags = ''] = /^\/(.*)\/(\w*)$/s.exec(pattern) ?? [];
  try {
    return source !== undefined && new RegExp(source, flags.includes('i') ? 'i' : '').test(text);
  } catch {
    // RE2 has syntax that JavaScript lacks.
    return false;
  }
}
