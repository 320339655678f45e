/** Gives the commands of `localCluster()` and `localJob()` values that must not be committed. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { usageError } from '../../core/errors.ts';
import {
  type SecretSource,
  slotStart,
  valueOfFile,
  variablesOfFile,
} from '../../core/model/secret-source.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { redactor } from '../../redaction/current.ts';
import { mapValues } from '../project/values.ts';
import { pathIn } from './local-files.ts';

/** Reads the secrets, and has them hidden in the results. In CI, the shell stands in for a file. */
export const secretVariables = (
  secrets: Readonly<Record<string, SecretSource>>,
  folder: string,
): Record<string, string> =>
  mapValues(secrets, (source, name) => {
    const value = valueAt(source, folder) ?? process.env[name];
    if (value === undefined) throw missingSecret(name, source);
    redactor().addSecret(value);
    return value;
  });

function valueAt({ file, variable }: SecretSource, folder: string): string | undefined {
  if (file === undefined) return variable && process.env[variable];
  const path = pathIn(folder, file);
  if (!existsSync(path)) return undefined;
  const text = readFileSync(path, 'utf8');
  return variable === undefined ? valueOfFile(text) : variablesOfFile(text)[variable];
}

function missingSecret(name: string, { file, variable }: SecretSource): Error {
  const remedy = variable === undefined ? `create ${file}` : `add ${variable} to ${file}`;
  const inShell = `set ${file === undefined ? (variable ?? name) : name} in the shell`;
  return usageError(
    `the secret ${name} has no value`,
    file === undefined ? inShell : `${remedy}, or ${inShell}`,
  );
}

const templateBytesMax = 2 ** 20;

/**
 * Lines for the shell that fill the slots in a command's private copies of `files`. Empty if none
 * has a slot. The copies end with the run, so no file with the values is left.
 */
export function fillingLines(files: Readonly<Record<string, string>>, folder: string): string {
  const templates = Object.entries(files)
    .filter(([, from]) => hasSlot(pathIn(folder, from)))
    .map(([path]) => pathIn(folder, path));
  return templates.length === 0
    ? ''
    : `${commandLine(['sh', '-c', fill, 'fill', ...templates])} || exit\n`;
}

function hasSlot(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isFile() !== true || stats.size > templateBytesMax) return false;
  return readFileSync(path).includes(slotStart);
}

/** The final dot keeps the line breaks at the end. After a restart, no slot is left. */
const fill = `start="${slotStart}" end="}}"
for file do
  grep -qF "$start" "$file" || continue
  rest=$(cat "$file"; echo .) text=
  while case $rest in *"$start"*"$end"*) ;; *) false ;; esac; do
    text=$text\${rest%%"$start"*} rest=\${rest#*"$start"}
    name=\${rest%%"$end"*} rest=\${rest#*"$end"}
    text=$text$(printenv "$name") || { echo "$file needs the variable $name" >&2; exit 1; }
  done
  [ -w "$file" ] || chmod u+w "$file"
  printf %s "$text\${rest%.}" >"$file" || exit
done`;
