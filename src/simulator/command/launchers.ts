/** Resolves a command such as `npm start` or `tsx server.ts` to the `node` call behind it. */
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { readText } from '../../core/text/decode-text.ts';
import { shellWords } from '../../core/text/shell-words.ts';
import { SimulatorRefusal } from '../simulator-refusal.ts';

export interface NodeCall {
  /** The words of a command line. In the result of `nodeCallOf`, only the arguments of `node`. */
  readonly words: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Whether the program is started by `tsx` or `ts-node`. */
  readonly hasTypeScriptLoader?: boolean;
}

const packageManagers = new Set(['npm', 'pnpm', 'yarn']);
const nodeLaunchers = new Set(['node', 'nodejs', 'tsx', 'ts-node', 'ts-node-esm']);
const wrapperCommands = new Set(['npx', 'exec', 'env', 'cross-env']);

/** Whether a command that begins with this program may lead to Node.js. */
export const mayStartNodeJs = (program: string | undefined): boolean =>
  program !== undefined &&
  [packageManagers, nodeLaunchers, new Set(['npx'])].some((names) => names.has(basename(program)));

export const onlyNodeJs = 'only a command that begins with node, npm or tsx can be simulated';

/** Limits how deeply package scripts may call each other. */
const scriptDepthMax = 10;

// Leading arguments of each launcher that do not matter to the simulator, and are dropped.
const wrapperFlags = /^(-y|--yes|--no(-install)?|--)$/;
const tsxFlags = /^(watch|--no-cache|--clear-screen.*)$/;
const tsNodeFlags = /^(-T|--transpile-only|--esm|--swc|--files)$/;
const runScriptWords = /^(-s|--silent|run|run-script)$/;

/**
 * Strips variable assignments, wrappers and package scripts until only the arguments of `node`
 * remain. Throws a usage error if the command does not end in Node.js. `label` names the role in
 * errors.
 */
export function nodeCallOf(
  { words, env }: NodeCall,
  cwd: string,
  label: string,
  depth = 0,
): NodeCall {
  const [first = '', ...rest] = words;
  const next = (call: NodeCall, addedDepth = 0): NodeCall =>
    nodeCallOf(call, cwd, label, depth + addedDepth);
  // A variable assignment: `PORT=80 node server.js`.
  const [, name, value] = /^(\w+)=(.*)$/s.exec(first) ?? [];
  if (name !== undefined) return next({ words: rest, env: { ...env, [name]: value } });
  const program = basename(first);
  if (wrapperCommands.has(program)) return next({ words: dropLeading(rest, wrapperFlags), env });
  if (program === 'node' && rest[0] === '--run')
    return next({ words: ['npm', 'run', ...rest.slice(1)], env });
  const hasTypeScriptLoader = program.startsWith('ts');
  if (program === 'tsx')
    return {
      words: dropLeading(rest, tsxFlags),
      env,
      hasTypeScriptLoader,
    };
  if (nodeLaunchers.has(program))
    return {
      words: dropLeading(rest, tsNodeFlags),
      env,
      hasTypeScriptLoader,
    };
  const binFile = packageManagers.has(program) ? undefined : findPackageBin(program, cwd);
  if (binFile !== undefined) return { words: [binFile, ...rest], env };
  if (!packageManagers.has(program) || depth === scriptDepthMax)
    throw commandError(`${label} is started by ${first}, and ${onlyNodeJs}`);
  // What remains is a package script: `npm run start -- --port 80`.
  const [scriptName = '', ...scriptArgs] = dropLeading(dropLeading(rest, runScriptWords), /^--$/);
  return next(scriptCall(scriptName, dropLeading(scriptArgs, /^--$/), { env, cwd, who: label }), 1);
}

/** The file of an installed package's command, such as `knex`, if it is a program for Node.js. */
function findPackageBin(name: string, folder: string): string | undefined {
  const link = join(folder, 'node_modules', '.bin', name);
  if (name === '' || !existsSync(link))
    return dirname(folder) === folder ? undefined : findPackageBin(name, dirname(folder));
  const text = readFileSync(link, 'latin1');
  if (/^#!.*\bnode\b/.test(text)) return realpathSync(link);
  // pnpm writes a shell script instead of a symbolic link.
  const target = /^\s*exec node +"\$basedir\/(.*?)"/m.exec(text)?.[1];
  return target && join(dirname(link), target);
}

/** Drops the leading words that match. */
function dropLeading(words: readonly string[], leading: RegExp): readonly string[] {
  const index = words.findIndex((word) => !leading.test(word));
  return index === -1 ? [] : words.slice(index);
}

interface Package {
  readonly name?: string;
  readonly version?: string;
  readonly scripts?: Readonly<Record<string, string>>;
}

/** The command line of a script in package.json, with its variables expanded. */
function scriptCall(
  script: string,
  scriptArgs: readonly string[],
  { env, cwd, who }: Pick<NodeCall, 'env'> & { readonly cwd: string; readonly who: string },
): NodeCall {
  const { name = '', version = '', scripts = {} } = readPackageJson(cwd, who);
  // npm has a default for a missing `start` script.
  const line = scripts[script] ?? (script === 'start' ? 'node server.js' : undefined);
  if (line === undefined)
    throw commandError(`${who} runs the script "${script}", which package.json does not have`);
  if (scripts[`pre${script}`] !== undefined)
    throw commandError(
      `${who} runs the script "pre${script}" first, and only one program can be simulated`,
    );
  const unquoted = line.replaceAll(/'[^']*'|"[^"`]*"/g, '');
  if (/[&|;<>`(\n]/.test(unquoted))
    throw commandError(`${who} runs the script "${script}", which needs a shell: ${line}`);
  /** Expands `$NAME`, `${NAME}` and `${NAME:-fallback}`. */
  const expand = (word: string): string =>
    word.replaceAll(
      /\$(\w+)|\$\{(\w+)(?::-([^}]*))?\}/g,
      (_, bare?: string, braced?: string, fallback = '') =>
        env[bare ?? braced!] || (fallback as string),
    );
  const npmVariables = {
    npm_lifecycle_event: script,
    npm_package_name: name,
    npm_package_version: version,
  };
  // As in a shell, a word in single quotes is not expanded.
  const words = shellWords(line).map((word) => (line.includes(`'${word}'`) ? word : expand(word)));
  return { words: [...words, ...scriptArgs], env: { ...env, ...npmVariables } };
}

function readPackageJson(folder: string, label: string): Package {
  try {
    return {
      ...JSON.parse(readText(join(folder, 'package.json'))),
    } as Package;
  } catch {
    throw commandError(`${label} runs a script, and ${folder} has no readable package.json`);
  }
}

const commandError = (message: string): Error =>
  new SimulatorRefusal(message, "command: ['node', 'server.js'], or --runtime process");
