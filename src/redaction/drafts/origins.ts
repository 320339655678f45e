/**
 * Decides by where a text came from whether a draft may have it (ADR 57).
 *
 * The *private sources* of a script are the variables of the shell that its programs name, and the
 * files that it read and that are neither committed nor installed. A value of theirs that appears
 * unchanged is found, so that the draft can read it from there again. But the script may have made
 * anything of a source. So once it has one, all other text must be traced to a public origin.
 */
import { readFileSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { repositoryOf } from '../../core/host/git.ts';
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { mayBeSecretVariable } from '../server-command.ts';
import { isSearchable, looksRandom } from '../values.ts';
import { DraftRedactor } from './draft-redactor.ts';
import { hostFilesOf } from './host-files.ts';
import { isStructural, type PrivateValue, shellValuesOf, valuesOfFile } from './private-values.ts';
import { PublicText } from './public-text.ts';

const hidden = '[secret]';
const fileBytesMax = 2 ** 28;

export class Origins {
  /** The top folder of the project. */
  readonly repository: string;
  /** The private sources: paths, and variables as `$NAME`. */
  readonly sources: readonly string[];
  readonly #files: ReadonlyMap<string, Buffer>;
  /** Those that could be secret, whether or not the project's text has them too. */
  readonly #values: readonly PrivateValue[];
  /** Those that are searched for, longest first. */
  readonly #searched: readonly PrivateValue[];
  readonly #public: PublicText;
  readonly #redactor: DraftRedactor;

  constructor(script: ObservedScript) {
    const { folder, command, runs, servers, originals } = script;
    this.repository = repositoryOf(folder);
    const files = hostFilesOf(script, this.repository);
    this.#files = new Map(files.private.map((path) => [path, contentOf(path)]));
    let contents: Buffer[] | undefined;
    const installed = (): Buffer[] => (contents ??= files.installed.map(contentOf));
    const committed = [folder, ...files.committed.map((path) => String(contentOf(path)))].join(
      '\n',
    );
    const privateText = [...this.#files.values()].map((bytes) =>
      bytes.toString('utf8', 0, 2 ** 20),
    );

    const ofFiles = [...this.#files].flatMap(([path, content]) => valuesOfFile(path, content));
    const all = [...ofFiles, ...shellValuesOf(script)];
    this.#values = all.filter(({ value }) => !isStructural(value, script));
    const scripts = [committed, ...command, ...privateText];
    const taken = this.#values.filter(
      (each) => each.file !== undefined || isTaken(each, script, scripts, installed),
    );
    const variables = taken.filter(({ file }) => file === undefined);
    this.sources = [...files.private, ...variables.map(({ variable }) => `$${variable}`)];
    // A program may also list its variables, or compute a name.
    this.#searched = this.#values
      .filter((each) => taken.includes(each) || isSearchable(each.value))
      .filter(({ value }) => !committed.includes(value))
      .toSorted((a, b) => b.value.length - a.value.length);

    this.#redactor = new DraftRedactor(folder);
    for (const { value } of this.#searched) this.#redactor.secrets.addSecret(value);
    this.#redactor.secrets.learn(command.join(' '));
    const project = [
      committed,
      ...command.flatMap((word) => this.split(word)).filter((part) => typeof part === 'string'),
      ...all.filter((each) => !this.#values.includes(each)).map(({ value }) => value),
      ...servers.flatMap(({ ports }) => ports.map(({ port }) => port)),
      ...[...originals].filter((path) => files.committed.includes(path) || this.#files.has(path)),
      ...runs.filter(({ program }) => basename(program) === 'mktemp').map(({ output }) => output),
      hostname(),
    ];
    this.#public = new PublicText({
      folder,
      project: project.join('\n'),
      installed,
      private: [...privateText, ...taken.map(({ value }) => value)].join('\n'),
    });
  }

  /** Splits the text at the private values in it. */
  split(text: string): (string | PrivateValue)[] {
    for (const each of this.#searched) {
      if (!text.includes(each.value)) continue;
      // A plain word may be a part of another by chance.
      const parts = isSearchable(each.value)
        ? text.split(each.value)
        : text.split(new RegExp(`(?<![A-Za-z\\d])${RegExp.escape(each.value)}(?![A-Za-z\\d])`));
      if (parts.length > 1)
        return parts.flatMap((part) => this.split(part).concat(each)).slice(0, -1);
    }
    return [text];
  }

  /** The private source that has this variable with this value, if any. */
  sourceOfVariable(name: string, value: string): PrivateValue | undefined {
    return this.#values.find((each) => each.variable === name && each.value === value);
  }

  /** The private file of which this is a copy, if any. */
  originalOf(content: Buffer): string | undefined {
    if (content.length === 0) return undefined;
    return this.#files.keys().find((path) => this.#files.get(path)!.equals(content));
  }

  /** Whether the text may be committed. */
  isPublic(text: string): boolean {
    return (
      this.#hasNoKnownSecret(text) && (this.sources.length === 0 || this.#public.explains(text))
    );
  }

  /** The same for binary data, which cannot be traced. */
  isPublicData(data: Buffer): boolean {
    if (this.sources.length > 0) return false;
    const [step, overlap] = [2 ** 24, 2 ** 17];
    for (let start = 0; start < data.length; start += step)
      if (!this.#hasNoKnownSecret(data.toString('utf8', start, start + step + overlap)))
        return false;
    return true;
  }

  /** For a message, where an ordinary word stays readable even if it cannot be traced. */
  masked(line: string): string {
    const parts = this.split(line).map((part) => (typeof part === 'string' ? part : hidden));
    const redacted = this.#redactor.secrets.text(parts.join(''));
    if (this.sources.length === 0) return redacted;
    return redacted.replaceAll(/[\w+/-]{7,}=*/g, (word) =>
      looksRandom(word) && !this.#public.explains(word) ? hidden : word,
    );
  }

  /** Each word is masked before it is quoted, which may change a secret. */
  maskedCommand(words: readonly string[]): string {
    return this.#redactor.secrets.text(commandLine(words.map((word) => this.masked(word))));
  }

  #hasNoKnownSecret(text: string): boolean {
    return this.split(text).length === 1 && this.#redactor.redact(text, hidden) === text;
  }
}

/** No trace shows that a program reads a variable. But to read one, it must have the name. */
function isTaken(
  { variable, value }: PrivateValue,
  { runs, command }: ObservedScript,
  scripts: readonly string[],
  installed: () => readonly Buffer[],
): boolean {
  const name = patternForName(variable!);
  const listsAll = runs.some(
    ({ program, words }) =>
      /\/(print)?env$/.test(program) && words.slice(1).every((word) => word.startsWith('-')),
  );
  return (
    listsAll ||
    mayBeSecretVariable(variable!, value) ||
    scripts.some((text) => name.test(text)) ||
    (isSearchable(value) && command.some((word) => word.includes(value))) ||
    (isSearchable(value) && installed().some((bytes) => bytes.includes(variable!)))
  );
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

function contentOf(path: string): Buffer {
  try {
    return statSync(path).size > fileBytesMax ? Buffer.alloc(0) : readFileSync(path);
  } catch {
    // A program may be executable without being readable.
    return Buffer.alloc(0);
  }
}
