/**
 * Decides by where a text came from whether a draft may have it (ADR 57).
 *
 * The *private sources* of a script are the variables of the shell that it takes, the arguments
 * that no public text has, and the files that it read and that are neither committed nor installed.
 * A value of theirs that appears unchanged is found, so that the draft can read it from there
 * again. But the script may have made anything of a source. So once it has one, all other text must
 * be traced to a public origin.
 */
import { readFileSync, statSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename } from 'node:path';
import { repositoryOf } from '../../core/host/git.ts';
import type { ObservedScript } from '../../core/model/observed-start.ts';
import { commandLine } from '../../core/text/shell-quoting.ts';
import { isSearchable, looksRandom } from '../values.ts';
import { DraftRedactor } from './draft-redactor.ts';
import { hostFilesOf } from './host-files.ts';
import {
  isOrdinary,
  isShort,
  isTyped,
  type PrivateValue,
  shellValuesOf,
  valuesOfFile,
  wholeWord,
} from './private-values.ts';
import { PublicText } from './public-text.ts';
import { typedValuesOf } from './typed-values.ts';
import { takenVariables } from './variable-use.ts';

const hidden = '[secret]';
const fileBytesMax = 2 ** 28;

export class Origins {
  /** The top folder of the project. */
  readonly repository: string;
  /** The private sources: paths, variables as `$NAME`, and `an argument`. */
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
    const publicText = [committed, ...files.committed].join('\n');
    this.#values = all.filter(({ value }) => !isOrdinary(value, script, publicText));
    const variables = takenVariables(
      this.#values.filter(({ file }) => file === undefined),
      script,
      [committed, ...command, ...privateText],
      installed,
    );
    const taken = this.#values.filter(
      (each) => each.file !== undefined || variables.includes(each),
    );
    // An installed program may also list its variables, or compute a name.
    const stored = this.#values
      .filter((each) => taken.includes(each) || isSearchable(each.value))
      .filter(({ value }) => isShort(value) || !committed.includes(value))
      .toSorted(longestFirst);
    const typed = typedValuesOf(script, {
      repository: this.repository,
      wasRead: (text) =>
        publicText.includes(text) || installed().some((bytes) => bytes.includes(text)),
      restOf: (word) => splitAt(stored, word).filter((part) => typeof part === 'string'),
    }).map((value) => ({ value }));
    this.#searched = [...stored, ...typed].toSorted(longestFirst);
    this.sources = [
      ...files.private,
      ...variables.map(({ variable }) => `$${variable}`),
      ...(typed.length > 0 ? ['an argument'] : []),
    ];

    this.#redactor = new DraftRedactor(folder);
    for (const { value } of stored) this.#redactor.secrets.addSecret(value);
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
      private: [...privateText, ...[...taken, ...typed].map(({ value }) => value)].join('\n'),
    });
  }

  /** Splits the text at the private values in it. */
  split(text: string): (string | PrivateValue)[] {
    return splitAt(this.#searched, text);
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

  /** For a comment in a draft. */
  maskedForFile(line: string): string {
    const parts = this.split(line).map((part) => (typeof part === 'string' ? part : hidden));
    return this.masked(parts.join(''));
  }

  /**
   * For a message, where an ordinary word stays readable even if it cannot be traced. So does an
   * unknown argument, which may be the typing error that the message is about.
   */
  masked(line: string): string {
    const stored = this.#searched.filter((each) => !isTyped(each));
    const parts = splitAt(stored, line).map((part) => (typeof part === 'string' ? part : hidden));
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

const longestFirst = (a: PrivateValue, b: PrivateValue): number => b.value.length - a.value.length;

function splitAt(values: readonly PrivateValue[], text: string): (string | PrivateValue)[] {
  for (const each of values) {
    if (!text.includes(each.value)) continue;
    // A plain word may be a part of another by chance.
    const parts = text.split(isSearchable(each.value) ? each.value : wholeWord(each.value));
    if (parts.length > 1)
      return parts.flatMap((part) => splitAt(values, part).concat(each)).slice(0, -1);
  }
  return [text];
}

function contentOf(path: string): Buffer {
  try {
    return statSync(path).size > fileBytesMax ? Buffer.alloc(0) : readFileSync(path);
  } catch {
    // A program may be executable without being readable.
    return Buffer.alloc(0);
  }
}
