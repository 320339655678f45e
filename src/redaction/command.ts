/** Hides the secrets among the arguments of a test command. */
import type { Plan } from '../core/model/plan.ts';
import { quoted } from '../core/text/shell-quoting.ts';
import { redactor } from './current.ts';
import type { Secrecy } from './names.ts';

/** `--name=value`, `-Dname=value` or `NAME=value`. */
const assignment = /^(-{0,2}[\w.-]+)=(.+)$/s;
/** In a shell script, `--password=$PASSWORD` only says where the secret comes from. */
const variableReference = /\$[\w{(]/;

/** Also registers the secrets, so that they are hidden wherever they appear later. */
export const redactArguments = (words: readonly string[]): string[] =>
  words
    .map((word, index) => redactArgument(word, words[index - 1] ?? ''))
    .map((word) => redactor().knownValues(word));

/** The plan as it may be stored or shown. The command line starts no command of a stored plan. */
export function withRedactedCommand(plan: Plan): Plan {
  const { explore } = plan;
  if (explore?.traffic?.command === undefined) return plan;
  const command = redactArguments(explore.traffic.command);
  return { ...plan, explore: { ...explore, traffic: { ...explore.traffic, command } } };
}

function redactArgument(word: string, previous: string): string {
  const { names } = redactor();
  if (/^-[a-z]?c$/.test(previous)) return redactScript(word);
  // The `user:password` of curl, Hurl and HTTPie.
  if (/^(?:-u|--user|--auth)$/.test(previous) && /^[^:/]+:(?!\/\/)./.test(word))
    return word.replace(/(?<=:).+/s, (password) => redactValue(password, 'always'));
  const mayBeValue = /^--?(?!-|no-|skip-)[\w.-]+$/.test(previous) && !word.startsWith('-');
  const secrecyOfFlag = mayBeValue ? names.secrecyOf(previous) : undefined;
  if (secrecyOfFlag !== undefined) return redactValue(word, secrecyOfFlag);
  const [, name, value] = assignment.exec(word) ?? [];
  if (name === undefined) return redactor().text(word);
  return `${name}=${redactValue(value!, names.secrecyOf(name))}`;
}

/** Unlike in free text, the value's end is certain, so it may have spaces and any punctuation. */
function redactValue(value: string, secrecy: Secrecy): string {
  const hidden = redactor().hide(value, secrecy);
  if (hidden === value) return redactor().text(value);
  redactor().addSecret(value);
  return hidden;
}

/** Redacts the argument of `sh -c` word by word, and keeps the spelling of the other words. */
function redactScript(script: string): string {
  let previous = '';
  return script.replaceAll(/(?:'[^']*'|"[^"]*"|[^\s'";&|])+/g, (spelled) => {
    const word = spelled.replaceAll(/'([^']*)'|"([^"]*)"/g, '$1$2');
    const isExpanded = variableReference.test(spelled.replaceAll(/'[^']*'/g, ''));
    const redacted = isExpanded ? word : redactArgument(word, previous);
    previous = word;
    return redacted === word ? spelled : quoted(redacted);
  });
}
