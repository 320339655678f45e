/**
 * Traces the words of a script's output to public text. No list of encodings is complete, so the
 * question is reversed: a hash, a cipher text or a part of a secret is a word that no public file
 * has.
 */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

export interface Corpus {
  /** Where relative paths begin. */
  readonly folder: string;
  /** The committed files that the script read, and what else is known to be public. */
  readonly project: string;
  /** The content of programs and libraries. */
  readonly installed: () => readonly Buffer[];
  /** The content of the private sources. */
  readonly private: string;
}

const localAddress = /^(?:127|0)(?:\.\d+){3}$/;
const wordPattern = /\b(?:127|0)(?:\.\d{1,3}){3}\b|[\p{L}\p{N}]+/gu;
/** A shorter word is a part of any large text. */
const partLengthMin = 4;
/** Each word of `73 33 63 72 33 74` is harmless, but together they spell a secret. */
const spelledOut = /(?<![\p{L}\p{N}])(?:(?:\d{3}|[\p{L}\p{N}]{1,2})(?:[^\p{L}\p{N}]+|$)){6,}/gu;

export class PublicText {
  readonly #corpus: Corpus;
  readonly #projectWords: ReadonlySet<string>;
  readonly #private: string;
  readonly #privateWords: ReadonlySet<string>;
  readonly #traced = new Map<string, boolean>();

  constructor(corpus: Corpus) {
    this.#corpus = corpus;
    this.#projectWords = new Set(corpus.project.match(wordPattern));
    this.#private = corpus.private.toLowerCase();
    this.#privateWords = new Set(this.#private.match(wordPattern));
  }

  explains(text: string): boolean {
    const { folder, project } = this.#corpus;
    const rest = text
      .replaceAll(/[\w.@+/-]+/g, (word) =>
        /[./]/.test(word) && existsSync(resolve(folder, word)) ? ' ' : word,
      )
      .replaceAll(/(?<!\S)--[a-z]+(?:-[a-z]+)*(?![^\s=])/g, ' ');
    const spelled = rest.replaceAll(/\b(?:127|0)(?:\.\d{1,3}){3}\b/g, 'address').match(spelledOut);
    return (
      (spelled ?? []).every((words) => project.includes(words.trim())) &&
      (rest.match(wordPattern) ?? []).every((word) => this.hasWord(word))
    );
  }

  hasWord(word: string): boolean {
    return this.#traced.getOrInsertComputed(word, () => this.#trace(word));
  }

  #trace(word: string): boolean {
    if (/^\d$/.test(word) || localAddress.test(word) || this.#isOfProject(word)) return true;
    // A password may be a small number, or an ordinary word that some library has too.
    if (this.#isOfPrivateSource(word.toLowerCase())) return false;
    if (/^\d{1,3}$/.test(word)) return true;
    // A loop makes `node1` of `node$n`, `7004` of `700$n`, and `5s` of `${n}s`.
    const stems = [/\d$/, /\d\d$/, /^\d{1,3}/].map((counter) => word.replace(counter, ''));
    if (stems.some((stem) => this.#isOfProject(stem))) return true;
    // A launcher has the names of the settings that it writes.
    const name = /^([A-Za-z]{3,})\d?$/.exec(word)?.[1];
    return name !== undefined && this.#corpus.installed().some((bytes) => bytes.includes(name));
  }

  #isOfPrivateSource(word: string): boolean {
    return word.length < partLengthMin
      ? word.length > 1 && this.#privateWords.has(word)
      : this.#private.includes(word);
  }

  #isOfProject(word: string): boolean {
    return word.length < partLengthMin
      ? this.#projectWords.has(word)
      : this.#corpus.project.includes(word);
  }
}
