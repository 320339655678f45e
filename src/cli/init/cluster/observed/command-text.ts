/** Writes an observed program as a line for the shell, which holds wherever the project is. */
import { existsSync } from 'node:fs';
import { basename, delimiter, join, relative } from 'node:path';
import { isWithin, realPath } from '../../../../core/host/paths.ts';
import type { ObservedStart, ProgramRun } from '../../../../core/model/observed-start.ts';
import { fillInMark } from '../../../../core/seams/client-bug.ts';
import { quoted } from '../../../../core/text/shell-quoting.ts';

/** What shells and launchers set for themselves. */
const incidental =
  /^(_|PWD|OLDPWD|SHLVL|MAKEFLAGS|MAKELEVEL|MAKEOVERRIDES|MAKE_TERM\w+|MFLAGS|npm_\w+|INIT_CWD|BASH_FUNC_.*)$/;

/** The variables that the script has set for the program. */
export const variablesOf = (run: ProgramRun, start: ObservedStart): Map<string, string> =>
  new Map(
    [...run.environment]
      .filter(([name]) => /^[A-Za-z_]\w*$/.test(name) && !incidental.test(name))
      .filter(([name, value]) => start.environment.get(name) !== value),
  );

/** The variables that all these programs got, and that need no shell. */
export function commonVariables(
  runs: readonly ProgramRun[],
  start: ObservedStart,
): Map<string, string> {
  const [first = new Map<string, string>(), ...rest] = runs.map((run) => variablesOf(run, start));
  const isPlain = (name: string, value: string): boolean =>
    name !== 'PATH' && !value.includes(start.folder) && withoutSecrets(value, start) === value;
  return new Map(
    [...first].filter(
      ([name, value]) => isPlain(name, value) && rest.every((each) => each.get(name) === value),
    ),
  );
}

export const withoutSecrets = (text: string, { secrets }: ObservedStart): string =>
  secrets.reduce((rest, secret) => rest.replaceAll(secret, fillInMark), text);

export function commandText(
  run: ProgramRun,
  common: ReadonlyMap<string, string>,
  start: ObservedStart,
): string {
  const word = (text: string): string => shellWord(withoutSecrets(text, start), start.folder);
  const assignments = [...variablesOf(run, start)].flatMap(([name, value]) => {
    if (name === 'PATH') return pathAssignment(value, start);
    return common.has(name) ? [] : [`${name}=${word(value)}`];
  });
  const line = [...assignments, word(programOf(run, start)), ...run.words.slice(1).map(word)];
  const input = run.input === '' ? '' : `printf %s ${word(run.input)} | `;
  const folder = isWithin(run.folder, start.folder)
    ? relative(start.folder, run.folder)
    : run.folder;
  return `${folder === '' ? '' : `cd ${quoted(folder)} && `}${input}${line.join(' ')}`;
}

function shellWord(text: string, project: string): string {
  const pattern = project.replaceAll(/\W/g, '\\$&');
  const parts = text.split(new RegExp(String.raw`${pattern}(?![\w.-])`));
  if (parts.length === 1) return quoted(text);
  return `"${parts.map((part) => part.replaceAll(/[$`"\\]/g, '\\$&')).join('$PROJECT_FOLDER')}"`;
}

const foldersOf = (path = ''): string[] => path.split(delimiter).filter(Boolean);

function pathAssignment(value: string, { environment, folder }: ObservedStart): string[] {
  const usual = foldersOf(environment.get('PATH'));
  const added = foldersOf(value).filter((each) => !usual.includes(each) && existsSync(each));
  return added.length === 0 ? [] : [`PATH=${shellWord(added.join(delimiter), folder)}:"$PATH"`];
}

/** Its bare name if the shell finds it so, and otherwise its path. */
function programOf({ program, folder }: ProgramRun, start: ObservedStart): string {
  const name = basename(program);
  const found = foldersOf(start.environment.get('PATH'))
    .map((each) => join(each, name))
    .find((path) => existsSync(path));
  const isInProject = isWithin(program, start.folder);
  if (found !== undefined && realPath(found) === realPath(program) && !isInProject) return name;
  if (!isInProject || !isWithin(folder, start.folder)) return program;
  return relative(folder, program).replace(/^(?!\.\.\/)/, './');
}
