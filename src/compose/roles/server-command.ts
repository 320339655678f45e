/**
 * Finds the arguments of a database server in a service's command. An `sh -c` script is parsed and
 * never run, because it is written for the file system of a container.
 */
import { basename } from 'node:path';
import { usageError } from '../../core/errors.ts';
import { checkLimit } from '../project/limits.ts';
import type { Service } from '../project/service.ts';
import { own } from '../project/values.ts';

type Command = Pick<Service, 'entrypoint' | 'command' | 'environment'>;

/**
 * Returns undefined if the service uses the image for another program, such as `psql`. Throws a
 * usage error if the script is too complex to parse. `read` returns the content of a file in the
 * container.
 */
export function serverArguments(
  { entrypoint = [], command = [], environment }: Command,
  read: (path: string) => string,
): readonly string[] | undefined {
  const all = [...entrypoint, ...command].filter((word) => !entrypointScript.test(word));
  // Sentinel is another program, and writes to its configuration file.
  if (all.some((word) => word.includes('--sentinel'))) return undefined;
  const [first, ...rest] = all;
  if (first === undefined || first.startsWith('-') || first.endsWith('.conf')) return all;
  if (isServer(first)) return rest;
  const flag = rest.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word));
  const script = /^(ba|a|da)?sh$/.test(basename(first)) && flag >= 0 ? (rest[flag + 1] ?? '') : '';
  if (!script.split(/[;&\n]/).some((line) => isServer(programOf(line.trim().split(/\s+/))[0])))
    return undefined;
  const commands = commandsIn(script, environment, read);
  const [program, ...words] = programOf(commands.pop() ?? []);
  if (isServer(program) && commands.every(([name]) => preparesContainer.test(name!))) return words;
  throw needsShell();
}

const entrypointScript = /^\S*docker-entrypoint\.sh$/;
const preparesContainer = /^(set|echo|mkdir|chown|chmod|sysctl|ulimit|sleep)$/;

const isServer = (word = ''): boolean =>
  /^(postgres|mysqld|mariadbd|(redis|valkey)-server)$/.test(basename(word));

const programOf = (words: readonly string[]): readonly string[] =>
  words.slice(
    words.findIndex((word) => !/^(exec|then|else)$/.test(word) && !entrypointScript.test(word)),
  );

const needsShell = (): Error => usageError('its script does more than start the server');

/** Unicode noncharacters mark the structure of an expanded script. `quote` keeps `""` a word. */
const wordEnd = '\uFDD0';
const commandEnd = '\uFDD1';
const quote = '\uFDD2';

const escapeOrExpansion =
  /\\[^]|\$[A-Za-z_]\w*|\$\{(?:[^{}]|\{\w+\})*\}|\$\((?:cat |<)[\w /."${}-]+\)|[$`]/g;
const unquotedToken = new RegExp(
  String.raw`'[^']*'|"(?:\\[^]|[^\\"])*"|(?<!\S)#.*|&&|[\s;&|<>()'"]|${escapeOrExpansion.source}`,
  'g',
);

/**
 * Expands a script and splits it into commands and words. Supports quotes, `&&`, `;`, `$A`,
 * `${A:-b}`, `${A:+b}`, `${A:?}` and `$(cat FILE)`.
 */
function commandsIn(
  script: string,
  variables: Command['environment'],
  read: (path: string) => string,
): string[][] {
  let length = 0;
  const expand = (text: string, isQuoted: boolean): string =>
    text.replaceAll(isQuoted ? escapeOrExpansion : unquotedToken, (token) => {
      if (token === '\\\n' || token[0] === '#') return '';
      if (token[0] === '\\') return isQuoted && !/["$`\\]/.test(token[1]!) ? token : token[1]!;
      if (/^(&&|;|\n)$/.test(token)) return commandEnd;
      if (token.trim() === '') return wordEnd;
      if (token.length === 1) throw needsShell();
      if (token[0] === "'") return quote + token.slice(1, -1);
      return token[0] === '"' ? quote + expand(token.slice(1, -1), true) : valueOf(token, isQuoted);
    });
  const valueOf = (token: string, isQuoted: boolean): string => {
    const split = (value = ''): string => {
      checkLimit('valueLength', (length += value.length));
      return isQuoted ? value : value.replaceAll(/\s/g, wordEnd);
    };
    const path = /^\$\((?:cat |<)(.*)\)$/.exec(token)?.[1]?.replaceAll('"', '').trim();
    if (path !== undefined) return split(read(expand(path, true)).trimEnd());
    const [, name, colon, operator, operand = ''] =
      /^\$\{?(\w+)(?:(:?)([-+?])(.*?))?\}?$/s.exec(token) ?? [];
    if (name === undefined) throw needsShell();
    const value = own(variables, name);
    const isSet = colon ? Boolean(value) : value !== undefined;
    if (operator === '?' && !isSet) throw usageError(`its script requires the variable ${name}`);
    return operator === (isSet ? '+' : '-') ? expand(operand, isQuoted) : split(value);
  };
  return expand(script, false)
    .split(commandEnd)
    .map((line) =>
      line
        .split(wordEnd)
        .filter(Boolean)
        .map((word) => word.replaceAll(quote, '')),
    )
    .filter((words) => words.length > 0);
}
