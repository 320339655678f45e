/** Parses the command of a simulated server into its entry file, arguments and environment. */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { shellWords } from '../../core/text/shell-words.ts';
import type { ProgramEntry } from '../nodejs/program-entry.ts';
import { SimulatorRefusal } from '../simulator-refusal.ts';
import { type NodeCall, nodeCallOf } from './launchers.ts';
import { type NodeOptions, nodeOptionsOf } from './node-options.ts';

export interface ParsedCommand {
  readonly entry: ProgramEntry;
  readonly argv: readonly string[];
  readonly execArgv: readonly string[];
  readonly env: NodeJS.ProcessEnv;
}

/** Throws a usage error if the command cannot be simulated. `label` names the role in errors. */
export function parseCommand(command: NodeCall, cwd: string, label: string): ParsedCommand {
  const call = nodeCallOf(command, cwd, label);
  const { execArgv, rest, envFiles } = nodeOptionsOf(call.words, label);
  const env = { ...readEnvFiles(envFiles, cwd, label), ...call.env };
  // The options are parsed a second time, because an env file may have set NODE_OPTIONS.
  const options = nodeOptionsOf([...shellWords(env['NODE_OPTIONS'] ?? ''), ...execArgv], label);
  const [name, ...programArgs] = rest;
  const file = name === undefined ? undefined : resolveEntryFile(resolve(cwd, name));
  if (file === undefined)
    throw new SimulatorRefusal(`${label} has no program: ${command.words.join(' ')}`);
  const entry = {
    file,
    preloads: options.preloads,
    conditions: options.conditions,
    cwd,
    nodePath: (env['NODE_PATH']?.match(/[^:]+/g) ?? []).map((folder) => resolve(cwd, folder)),
    hasTypeScriptLoader: call.hasTypeScriptLoader === true || options.hasTypeScriptLoader,
  };
  return { entry, argv: [process.execPath, file, ...programArgs], execArgv, env };
}

/** Reads the variables of the `--env-file` options. A later file overrides an earlier one. */
function readEnvFiles(
  files: NodeOptions['envFiles'],
  cwd: string,
  label: string,
): NodeJS.ProcessEnv {
  const variables = {};
  for (const { path, isOptional } of files) {
    if (existsSync(resolve(cwd, path)))
      Object.assign(variables, parseEnv(readFileSync(resolve(cwd, path), 'utf8')));
    else if (!isOptional) throw new SimulatorRefusal(`${label} has no file ${path} for --env-file`);
  }
  return variables;
}

/**
 * Finds the entry file of a command such as `node .` or `node dist/main`. It resolves the path as
 * `require` does, and falls back to TypeScript files.
 */
function resolveEntryFile(path: string): string | undefined {
  try {
    return createRequire(import.meta.url).resolve(path);
  } catch {
    return [`${path}.ts`, join(path, 'index.ts')].find((each) => existsSync(each));
  }
}
