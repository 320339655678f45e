/** Finds the call of Node.js behind a command such as `npm start` or `tsx server.ts`. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { shellWords } from '../../core/text/shell-words.ts';
import { usageError } from '../../core/errors.ts';

export interface NodeCall {
  /** The arguments of `node`. */
  readonly words: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  readonly hasTypeScriptLoader?: boolean;
}

const packageManagers = new Set(['npm', 'pnpm', 'yarn']);
const likeNode = new Set(['node', 'nodejs', 'tsx', 'ts-node', 'ts-node-esm']);
const prefixes = new Set(['npx', 'exec', 'env', 'cross-env']);

/** Whether a command that begins with this program may lead to Node.js. */
export const mayStartNodeJs = (program: string | undefined): boolean =>
  program !== undefined &&
  [packageManagers, likeNode, new Set(['npx'])].some((names) => names.has(basename(program)));

export const onlyNodeJs = 'only a command that begins with node, npm or tsx can be simulated';

/** Scripts may call each other. */
const scriptsMax = 10;

/** Throws a usage error if the command does anything else. `who` names the role. */
export function nodeCallOf(
  { words, env }: NodeCall,
  cwd: string,
  who: string,
  depth = 0,
): NodeCall {
  const [first = '', ...rest] = words;
  const next = (call: NodeCall, steps = 0): NodeCall => nodeCallOf(call, cwd, who, depth + steps);
  const [, name, value] = /^(\w+)=(.*)$/s.exec(first) ?? [];
  if (name !== undefined) return next({ words: rest, env: { ...env, [name]: value } });
  const program = basename(first);
  if (prefixes.has(program))
    return next({ words: without(rest, /^(-y|--yes|--no(-install)?|--)$/), env });
  if (program === 'node' && rest[0] === '--run')
    return next({ words: ['npm', 'run', ...rest.slice(1)], env });
  const hasTypeScriptLoader = program.startsWith('ts');
  if (program === 'tsx')
    return {
      words: without(rest, /^(watch|--no-cache|--clear-screen.*)$/),
      env,
      hasTypeScriptLoader,
    };
  if (likeNode.has(program))
    return {
      words: without(rest, /^(-T|--transpile-only|--esm|--swc|--files)$/),
      env,
      hasTypeScriptLoader,
    };
  const script = packageManagers.has(program) ? undefined : programOfPackage(program, cwd);
  if (script !== undefined) return { words: [script, ...rest], env };
  if (!packageManagers.has(program) || depth === scriptsMax)
    throw refused(`${who} is started by ${first}, and ${onlyNodeJs}`);
  const [called = '', ...given] = without(without(rest, /^(-s|--silent|run|run-script)$/), /^--$/);
  return next(scriptCall(called, without(given, /^--$/), { env, cwd, who }), 1);
}

/** The file of an installed package's command, such as `knex`, if it is a program for Node.js. */
function programOfPackage(name: string, folder: string): string | undefined {
  const link = join(folder, 'node_modules', '.bin', name);
  if (name === '' || !existsSync(link))
    return dirname(folder) === folder ? undefined : programOfPackage(name, dirname(folder));
  const text = readFileSync(link, 'latin1');
  if (/^#!.*\bnode\b/.test(text)) return realpathSync(link);
  // pnpm writes a shell script in place of a link.
  const target = /^\s*exec node +"\$basedir\/(.*?)"/m.exec(text)?.[1];
  return target && join(dirname(link), target);
}

/** Leaves out the words at the start that match. */
function without(words: readonly string[], leading: RegExp): readonly string[] {
  const at = words.findIndex((word) => !leading.test(word));
  return at === -1 ? [] : words.slice(at);
}

interface Package {
  readonly name?: string;
  readonly version?: string;
  readonly scripts?: Readonly<Record<string, string>>;
}

function scriptCall(
  script: string,
  given: readonly string[],
  { env, cwd, who }: Pick<NodeCall, 'env'> & { readonly cwd: string; readonly who: string },
): NodeCall {
  const { name = '', version = '', scripts = {} } = packageIn(cwd, who);
  const line = scripts[script] ?? (script === 'start' ? 'node server.js' : undefined);
  if (line === undefined)
    throw refused(`${who} runs the script "${script}", which package.json does not have`);
  if (scripts[`pre${script}`] !== undefined)
    throw refused(
      `${who} runs the script "pre${script}" first, and only one program can be simulated`,
    );
  const unquoted = line.replaceAll(/'[^']*'|"[^"`]*"/g, '');
  if (/[&|;<>`(\n]/.test(unquoted))
    throw refused(`${who} runs the script "${script}", which needs a shell: ${line}`);
  const expand = (word: string): string =>
    word.replaceAll(
      /\$(\w+)|\$\{(\w+)(?::-([^}]*))?\}/g,
      (_, bare?: string, braced?: string, fallback = '') =>
        env[bare ?? braced!] || (fallback as string),
    );
  const own = { npm_lifecycle_event: script, npm_package_name: name, npm_package_version: version };
  const words = shellWords(line).map((word) => (line.includes(`'${word}'`) ? word : expand(word)));
  return { words: [...words, ...given], env: { ...env, ...own } };
}

function packageIn(folder: string, who: string): Package {
  try {
    return {
      ...JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8').replace(/^\uFEFF/, '')),
    } as Package;
  } catch {
    throw refused(`${who} runs a script, and ${folder} has no readable package.json`);
  }
}

const refused = (message: string): Error =>
  usageError(`--runtime sim: ${message}`, "command: ['node', 'server.js'], or --runtime process");
