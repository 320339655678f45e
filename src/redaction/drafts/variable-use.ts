/**
 * Decides which variables of the shell a script has taken. No trace shows that a program reads a
 * variable. But to read one, it must have the name, or list them all.
 */
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { mayBeSecretVariable } from '../server-command.ts';
import { isSearchable } from '../values.ts';
import type { PrivateValue } from './private-values.ts';

/** Passing all variables to a child, as `{ ...process.env }` does, puts none into a draft. */
const listings = [
  /(?:^|[;&({])[ \t]*(?:set|export(?: -p)?|(?:declare|typeset) -[px]+) +[|>]/m,
  /\$\((?:set|export(?: -p)?|(?:declare|typeset) -[px]+) *[|)]|\bcompgen -[ev]\b/,
  /\/proc\/[\w$]+\/environ\b|\bfor *\(\w+ in ENVIRON\b/,
  /\b(?:entries|keys|values|stringify)\(process\.env *[,)]|\bfor *\([\w ]+ in process\.env\b/,
  /\benviron\.(?:items|keys|values)\(|\bfor \w+ in (?:\w+\()?os\.environ\b(?![.[])/,
  /\b(?:dumps?|str|repr)\((?:dict\()?os\.environ *[,)]/,
  /\brange os\.Environ\(|\benv::vars(?:_os)?\(|\bgetenv\(\)\.(?:entrySet|forEach|keySet)\b/,
  /\b(?:keys|values|each)[ (]%ENV\b|\bENV\.(?:each|map|select|keys|values)/,
];

/** `scripts` has the command, and the text of the files that were read and are not installed. */
export function takenVariables(
  variables: readonly PrivateValue[],
  { runs, command }: ObservedScript,
  scripts: readonly string[],
  installed: () => readonly Buffer[],
): readonly PrivateValue[] {
  const listsAll =
    runs.some(
      ({ program, words }) =>
        /\/(print)?env$/.test(program) && words.slice(1).every((word) => word.startsWith('-')),
    ) || scripts.some((text) => listings.some((listing) => listing.test(text)));
  if (listsAll) return variables;
  return variables.filter(({ variable, value }) => {
    const name = patternForName(variable!);
    return (
      mayBeSecretVariable(variable!, value) ||
      scripts.some((text) => name.test(text)) ||
      (isSearchable(value) && command.some((word) => word.includes(value))) ||
      (isSearchable(value) && installed().some((bytes) => bytes.includes(variable!)))
    );
  });
}

/** Also matches the part from which a name is computed, as `${app}_URL` or `APP_$name`. */
function patternForName(name: string): RegExp {
  const parts = Array.from(name.matchAll(/(?<=.)_(?=.)/g), ({ index }) => [
    name.slice(0, index + 1),
    name.slice(index),
  ]);
  const forms = [name, ...parts.flat()].map((form) => RegExp.escape(form));
  return new RegExp(String.raw`\b(${forms.join('|')})\b`);
}
