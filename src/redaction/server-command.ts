/**
 * Prepares a server's command for a bug report, which may be posted in public. Nothing runs this
 * copy, so a value that only might be secret is left out too.
 */
import { redactArguments } from './command.ts';
import { redactor } from './current.ts';
import { looksGenerated } from './values.ts';

/** No argument can contain NUL, so the patterns see a flag together with its value. */
const separator = '\0';
/** A whole argument, or a word of a script. */
const value = String.raw`(?:(?<=\0(?:[\w.-]+=|-p|>)?)[^\0]+|'[^']*'|"[^"]*"|[^\s\0'"]+)`;
/** Another flag, a variable, a path, a placeholder, a switch or a small number. */
const harmless = String.raw`['"]?(?:[-$/]|\./|\[secret-|(?:true|false|\d{1,3})(?![^\s\0]))`;
const secretName = '(?:pass|password|token|token-id|cookie|auth|encrypt|key)';

const valueAfter = (prefix: string): RegExp => new RegExp(`(?<=${prefix})${value}`, 'g');

/** Each pattern applies to the commands that name one of its programs, by default to all. */
const secrets: readonly { readonly pattern: RegExp; readonly programs?: RegExp }[] = [
  { pattern: valueAfter(String.raw`${secretName}[= \0](?!${harmless})`) },
  // A data source name without a scheme: `user:password@tcp(host)`.
  { pattern: /(?<=\w:)[^\s\p{Cc}:/@[]+(?=@)/gu },
  { pattern: valueAfter(String.raw`[\s\0]-p`), programs: /mysql|mariadb/ },
  { pattern: valueAfter(String.raw`[\s\0]-p[ \0]`), programs: /mongo|cqlsh/ },
  { pattern: valueAfter(String.raw`[\s\0](?:-a[ \0]|>(?![>&]))`), programs: /redis|valkey/ },
];

export function redactServerCommand(words: readonly string[]): string[] {
  if (words.length === 0) return [];
  let command = redactArguments(words).join(separator);
  for (const { pattern, programs } of secrets)
    if (programs?.test(command) ?? true) command = command.replaceAll(pattern, leaveOut);
  return command.split(separator).map(withoutGeneratedKeys);
}

/** Whether a variable of a server has what would be left out of its command. */
export function mayBeSecretVariable(name: string, value: string): boolean {
  if (value === '') return false;
  if (redactor().names.isSecretVariable(name)) return true;
  const assignment = `${name.toLowerCase()}=${value}`;
  return (
    redactor().text(assignment) !== assignment ||
    secrets.some(({ pattern, programs }) => !programs && assignment.search(pattern) >= 0)
  );
}

/** What is hidden here must be hidden in the logs too. */
function leaveOut(secret: string): string {
  redactor().addSecret(secret.replace(/^(['"])(.*)\1$/, '$2'));
  return '…';
}

/** Keeps the name of a setting, such as `G1HeapRegionSize=4m`. */
const withoutGeneratedKeys = (word: string): string =>
  word.replaceAll(/[\w+/-]{16,}(?![\w+/-]|=[^=\s'"])=*/g, (part) =>
    /\d/.test(part) && looksGenerated(part.replace(/^[+/]/, '')) ? leaveOut(part) : part,
  );
