/** Writes an observed program as a line for the shell, which holds on any machine. */
import { existsSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
import { isWithin, realPath } from '../../../../core/host/paths.ts';
import { isManagedPath, isManagerVariable } from '../../../../core/host/version-managers.ts';
import {
  ancestorsOf,
  type ObservedStart,
  type ProgramRun,
} from '../../../../core/model/observed-start.ts';
import type { References } from './references.ts';

export interface CommandContext {
  readonly start: ObservedStart;
  readonly references: References;
}

/** What shells and launchers set for themselves. */
const incidental =
  /^(_|PWD|OLDPWD|SHLVL|MAKEFLAGS|MAKELEVEL|MAKEOVERRIDES|MAKE_TERM\w+|MFLAGS|npm_\w+|INIT_CWD|BASH_FUNC_.*)$/;

/** The variables that the script has set for the program, without those of version managers. */
export function variablesOf(run: ProgramRun, start: ObservedStart): Map<string, string> {
  const isManaged = (path: string): boolean => isManagedIn(run, start, path);
  const hasManager = [run.program, ...foldersOf(run.environment.get('PATH'))].some(isManaged);
  const variables = [...run.environment]
    .filter(([name]) => /^[A-Za-z_]\w*$/.test(name) && !incidental.test(name))
    .filter(([name]) => !hasManager || !isManagerVariable(name))
    .filter(([name, value]) => start.environment.get(name) !== value)
    .flatMap(([name, value]): [string, string][] => {
      const entries = value.split(delimiter);
      if (!entries.some(isManaged)) return [[name, value]];
      const rest = entries.filter((entry) => entry !== '' && !isManaged(entry));
      return rest.length === 0 ? [] : [[name, rest.join(delimiter)]];
    });
  return new Map(variables);
}

const isManagedIn = ({ environment }: ProgramRun, start: ObservedStart, path: string): boolean =>
  !isWithin(path, start.folder) && isManagedPath(path, environment);

/** The variables that all these programs got, and that need no shell. */
export function commonVariables(
  runs: readonly ProgramRun[],
  { start, references }: CommandContext,
): Map<string, string> {
  const [first = new Map<string, string>(), ...rest] = runs.map((run) => variablesOf(run, start));
  return new Map(
    [...first].filter(
      ([name, value]) =>
        name !== 'PATH' &&
        rest.every((each) => each.get(name) === value) &&
        references.isPlainVariable(name, value),
    ),
  );
}

export function commandText(
  run: ProgramRun,
  common: ReadonlyMap<string, string>,
  context: CommandContext,
): string {
  const { start, references } = context;
  const assignments = [...variablesOf(run, start)].flatMap(([name, value]) => {
    if (name === 'PATH') return pathAssignment(value, context);
    return common.has(name) ? [] : (references.assignment(name, value) ?? []);
  });
  const line = [...assignments, ...wordsOf(run, context)];
  const input = run.input === '' ? '' : `printf %s ${references.word(run.input)} | `;
  const folder = isWithin(run.folder, start.folder)
    ? relative(start.folder, run.folder)
    : run.folder;
  return `${folder === '' ? '' : `cd ${references.word(folder)} && `}${input}${line.join(' ')}`;
}

function wordsOf(run: ProgramRun, { start, references }: CommandContext): string[] {
  const [, script = '', ...rest] = run.words;
  // `#!/usr/bin/env node` makes an argument of a tool that the version manager has installed.
  if (/\/bin\/[^/]+$/.test(script) && isManagedIn(run, start, script))
    return [references.pathWord(basename(script)), ...rest.map((word) => references.word(word))];
  const program = programOf(run, start);
  return [
    existsSync(run.program) ? references.pathWord(program) : references.word(program),
    ...run.words.slice(1).map((word) => references.word(word)),
  ];
}

const foldersOf = (path = ''): string[] => path.split(delimiter).filter(Boolean);

function pathAssignment(value: string, { start, references }: CommandContext): string[] {
  const usual = foldersOf(start.environment.get('PATH'));
  const added = foldersOf(value).filter((each) => !usual.includes(each) && existsSync(each));
  return added.length === 0 ? [] : [`PATH=${references.pathWord(added.join(delimiter))}:"$PATH"`];
}

/** Its bare name if the shell or a version manager finds it so, and otherwise its path. */
function programOf(run: ProgramRun, start: ObservedStart): string {
  const { program, folder } = run;
  const name = basename(program);
  if (isManagedIn(run, start, program)) return name;
  const found = foldersOf(start.environment.get('PATH'))
    .map((each) => join(each, name))
    .find((path) => existsSync(path));
  const isFound = found !== undefined && realPath(found) === realPath(program);
  const isInProject = isWithin(program, start.folder);
  // A shim may also choose the system's version.
  const isChosen = ancestorsOf(run).some(
    (each) => basename(each.program) === name && isManagedIn(each, start, each.program),
  );
  if (!isInProject && (isFound || isChosen)) return name;
  if (!isInProject || !isWithin(folder, start.folder)) return program;
  return relative(folder, program).replace(/^(?!\.\.\/)/, './');
}
