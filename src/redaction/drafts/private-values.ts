/** Lists the values that a script can have taken from the shell and from private files. */
import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { basename, delimiter, isAbsolute, resolve } from 'node:path';
import { repositoryOf, unignoredFilesWith } from '../../core/host/git.ts';
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { type SecretSource, valueOfFile, variablesOfFile } from '../../core/model/secret-source.ts';
import { mayBeSecretVariable } from '../server-command.ts';
import { isSearchable } from '../values.ts';

export interface PrivateValue extends SecretSource {
  readonly value: string;
}

/** An argument after `--` has no source from which it could be read again. */
export const isTyped = ({ file, variable }: PrivateValue): boolean =>
  file === undefined && variable === undefined;

/** What describes a session. A name that is missing here only keeps more out of git. */
const ofSession =
  /^(_|PATH|HOME|SHELL|SHLVL|(OLD)?PWD|USER|LOGNAME|HOSTNAME|LANG(UAGE)?|LC_[A-Z]+|TZ|(COLOR)?TERM(_PROGRAM\w*)?|LS_?COLORS|EDITOR|VISUAL|PAGER|LESS(OPEN|CLOSE)?|PS[1-4]|DISPLAY|XDG_\w+|DBUS_\w+|SSH_(CLIENT|CONNECTION|TTY)|SUDO_(USER|[UG]ID)|npm_(?!config_)\w+|npm_config_user_agent|no_proxy|NO_PROXY)$/;

/**
 * The variables of the shell that look secret, and that neither the project nor the command has.
 * A program that copies all its variables needs no names, so it must not get these at all.
 */
export function unrelatedSecrets(folder: string, command: readonly string[]): string[] {
  const repository = repositoryOf(folder);
  const isUsed = (name: string, value: string): boolean =>
    command.some((word) => word.includes(name) || word.includes(value)) ||
    unignoredFilesWith(repository, name).length > 0;
  return Object.entries(process.env)
    .filter(([name, value = '']) => !ofSession.test(name) && mayBeSecretVariable(name, value))
    .filter(([name, value = '']) => !isUsed(name, value))
    .map(([name]) => name);
}

/** The variables that dsp sets for the script are not the shell's. */
export const shellValuesOf = ({ environment }: ObservedScript): PrivateValue[] =>
  [...environment]
    .filter(([name, value]) => !ofSession.test(name) && process.env[name] === value)
    .map(([variable, value]) => ({ variable, value }));

/** Linux passes no variable of twice this size to a program. */
const fileBytesMax = 2 ** 16;

/** The whole text of the file, and its variables if it is written like `.env`. */
export function valuesOfFile(file: string, content: Buffer): PrivateValue[] {
  if (content.length > fileBytesMax || !isUtf8(content) || content.includes(0)) return [];
  const text = content.toString();
  const firstLine = /^[ \t]*[^\s#;[].*/m.exec(text)?.[0] ?? '';
  const variables = /^\s*(export )?\w+ ?=/.test(firstLine) ? variablesOfFile(text) : {};
  return [
    { file, value: valueOfFile(text) },
    ...Object.entries(variables)
      .filter(([variable]) => /^[A-Za-z_]\w*$/.test(variable))
      .map(([variable, value = '']) => ({ file, variable, value })),
  ];
}

/** Any large text has a short value as a part of some word. */
export const isShort = (value: string): boolean => value.length <= 3;

export const wholeWord = (value: string): RegExp =>
  new RegExp(`(?<![A-Za-z\\d])${RegExp.escape(value)}(?![A-Za-z\\d])`);

/** Whether a value of a private source hides nothing, as `dev` beside a file `dev.conf`. */
export const isOrdinary = (value: string, script: ObservedScript, publicText: string): boolean =>
  isStructural(value, script) ||
  (isShort(value) && (wholeWord(value).test(publicText) || namesPath(value, script)));

/** Switches and counters hide nothing, and a draft cannot do without its ports and paths. */
export function isStructural(value: string, script: ObservedScript): boolean {
  const { servers } = script;
  if (/^(.?|true|false|yes|no|on|off|localhost|(127|0)(\.\d+){3})$/is.test(value)) return true;
  if (servers.some(({ ports }) => ports.some(({ port }) => String(port) === value))) return true;
  const exists = (path: string): boolean => existsFor(path, script);
  const paths = value.split(delimiter);
  if (paths.every((path) => isAbsolute(path)) && paths.some(exists)) return true;
  return (value.includes('/') || !isSearchable(value)) && exists(value);
}

export const existsFor = (path: string, { root, folder }: ObservedScript): boolean =>
  existsSync(root + resolve(folder, path));

/** Whether the script has named a folder or a file after the value. */
export function namesPath(value: string, { runs }: ObservedScript): boolean {
  const word = wholeWord(value);
  return runs.some(({ madeFolders, written }) =>
    [...madeFolders, ...written].some((path) => word.test(basename(path))),
  );
}
