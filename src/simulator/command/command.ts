/** What the command of a simulated server asks of Node.js: its files, arguments and variables. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { shellWords } from '../../core/text/shell-words.ts';
import { usageError } from '../../core/errors.ts';
import type { Entry } from '../nodejs/program-entry.ts';
import { type NodeCall, nodeCallOf } from './launchers.ts';
import { type NodeOptions, nodeOptionsOf } from './node-options.ts';

export interface ParsedCommand {
  readonly entry: Entry;
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

/** Throws a usage error for a command that cannot be simulated. `who` names the role. */
export function parseCommand(command: NodeCall, cwd: string, who: string): ParsedCommand {
  const call = nodeCallOf(command, cwd, who);
  const { execArgv, rest, envFiles } = nodeOptionsOf(call.words, who);
  const env = { ...variablesIn(envFiles, cwd, who), ...call.env };
  const all = nodeOptionsOf([...shellWords(env['NODE_OPTIONS'] ?? ''), ...execArgv], who);
  const [name, ...given] = rest;
  const file = name === undefined ? undefined : fileNamed(resolve(cwd, name));
  if (file === undefined)
    throw usageError(`--runtime sim: ${who} has no program: ${command.words.join(' ')}`);
  const entry = {
    file,
    preloads: all.preloads,
    conditions: all.conditions,
    cwd,
    nodePath: (env['NODE_PATH']?.match(/[^:]+/g) ?? []).map((folder) => resolve(cwd, folder)),
    hasTypeScriptLoader: call.hasTypeScriptLoader === true || all.hasTypeScriptLoader,
  };
  return { entry, argv: [process.execPath, file, ...given], execArgv, env };
}

/** A later file overrides an earlier one. */
function variablesIn(files: NodeOptions['envFiles'], cwd: string, who: string): NodeJS.ProcessEnv {
  const variables = {};
  for (const { path, isOptional } of files) {
    if (existsSync(resolve(cwd, path)))
      Object.assign(variables, parseEnv(readFileSync(resolve(cwd, path), 'utf8')));
    else if (!isOptional)
      throw usageError(`--runtime sim: ${who} has no file ${path} for --env-file`);
  }
  return variables;
}

/** `node .` and `node dist/main` find their file as `require` does. */
function fileNamed(path: string): string | undefined {
  try {
    return createRequire(import.meta.url).resolve(path);
  } catch {
    return [`${path}.ts`, join(path, 'index.ts')].find((each) => existsSync(each));
  }
}
