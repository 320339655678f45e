/**
 * Finds the private values among the arguments after `--`. `./up.sh hunter2` looks like
 * `./up.sh foreground`, but a script or its manual has the words that it expects, and no password.
 */
import { basename } from 'node:path';
import { unignoredFilesWith } from '../../core/host/git.ts';
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { isEnvFile } from './draft-redactor.ts';
import { existsFor, isStructural, namesPath } from './private-values.ts';

export interface KnownText {
  readonly repository: string;
  /** Whether a committed or installed file that the script has read has this text. */
  readonly wasRead: (text: string) => boolean;
  /** What is left of a word without the values of other private sources. */
  readonly restOf: (word: string) => readonly string[];
}

/** Such as `5000`, `30s`, `512MiB`, `3.5.1` and `10.0.0.7`. */
const quantity = /^(?:\d{1,5}(?:[kmgt]i?b?|[mun]?s|[hd%])?|v?\d{1,3}(?:\.\d{1,3}){1,3})$/i;
/** A long option, a group of short ones, or one with a number, as `-Xmx512m`. */
const option = /^(?:--[a-z][a-z\d]*(?:-[a-z\d]+)*|-[A-Za-z]{1,3}(?:\d{1,4}[kmgKMG]?)?)$/;

export function typedValuesOf(script: ObservedScript, known: KnownText): string[] {
  const { command, runs } = script;
  const isPublic = (text: string): boolean =>
    quantity.test(text) ||
    option.test(text) ||
    isStructural(text, script) ||
    existsFor(text, script) ||
    namesPath(text, script) ||
    runs.some(({ program }) => basename(program) === text) ||
    known.wasRead(text) ||
    unignoredFilesWith(known.repository, text).some((path) => !isEnvFile(path));
  // As in `sh -c 'make && ./up.sh'`, which is the script itself.
  const isCode = (word: string, index: number): boolean =>
    /^-[a-z]*[ce]$/.test(command[index - 1]!) &&
    /^(?:\w*sh|node|python[\d.]*|perl|ruby)$/.test(
      basename(command.slice(0, index).findLast((each) => !each.startsWith('-')) ?? word),
    );
  const values = command
    .filter((word, index) => index > 0 && !isCode(word, index))
    .flatMap((word) => known.restOf(word.replace(/^(?:-[\w.-]+|[A-Z_][A-Z\d_]*)=(?=[^=])/, '')))
    // Lists and addresses are public if all their parts are. A passphrase has no such parts.
    .filter((value) => !isPublic(value) && !value.split(/[,:=@/]| (?=-)/).every(isPublic));
  return [...new Set(values)];
}
