/**
 * Writes observed text so that it may be committed and holds on another machine. A private value,
 * the project's folder and the home folder each become a variable.
 */
import { basename, join, relative } from 'node:path';
import { homeFolder } from '../../../../core/host/home.ts';
import { isWithin, realPath } from '../../../../core/host/paths.ts';
import type { ObservedStart } from '../../../../core/model/observed-start.ts';
import { type SecretSource, slotFor, valueOfFile } from '../../../../core/model/secret-source.ts';
import { quoted } from '../../../../core/text/shell-quoting.ts';
import type { Origins } from '../../../../redaction/drafts/origins.ts';
import { isTyped, type PrivateValue } from '../../../../redaction/drafts/private-values.ts';

/** For what cannot be separated from a private source. It has a `.gitignore` for all its files. */
export const privateFolder = 'dsp-private';

type Part = string | { readonly variable: string };

interface Place {
  readonly pattern: RegExp;
  readonly parts: readonly Part[];
}

export class References {
  /** The option `secrets` of the draft. */
  readonly secrets = new Map<string, SecretSource>();
  /** The files for the words that may not be committed, by their text. */
  readonly privateWords = new Map<string, string>();
  readonly #start: ObservedStart;
  readonly #origins: Origins;
  readonly #places: readonly Place[];
  readonly #names = new Map<string, string>();

  constructor(start: ObservedStart, origins: Origins) {
    this.#start = start;
    this.#origins = origins;
    const project = { variable: 'PROJECT_FOLDER' };
    const homes = [homeFolder(), realPath(homeFolder())].filter((home) => home !== '/');
    const up = relative(start.folder, origins.repository);
    this.#places = [
      { pattern: patternFor(start.folder), parts: [project] },
      { pattern: patternFor(origins.repository), parts: [project, `/${up}`] },
      ...homes.map((home) => ({ pattern: patternFor(home), parts: [{ variable: 'HOME' }] })),
    ];
  }

  /** Whether the variable can be written as it is. */
  isPlainVariable(name: string, value: string): boolean {
    return (
      !this.#places.some(({ pattern }) => pattern.test(value)) &&
      this.#origins.sourceOfVariable(name, value) === undefined &&
      this.#origins.isPublic(value)
    );
  }

  /** As a configuration writes a path. */
  pathText(path: string): string {
    const { folder } = this.#start;
    if (isWithin(path, folder)) return `./${relative(folder, path)}`;
    if (isWithin(path, this.#origins.repository)) return relative(folder, path);
    const home = [homeFolder(), realPath(homeFolder())].find((each) => isWithin(path, each));
    return home === undefined || home === '/' ? path : `~/${relative(home, path)}`;
  }

  /** A word for the shell, of paths that the host has. */
  pathWord(text: string): string {
    return shellWord(this.#withPlaces(text));
  }

  /** For a comment. */
  commandLine(words: readonly string[]): string {
    return words.map((word) => this.pathWord(this.#origins.maskedForFile(word))).join(' ');
  }

  /** A word for the shell. What is neither public nor a private value goes to a private file. */
  word(text: string): string {
    const parts = this.#origins.split(text).flatMap((part) => {
      if (typeof part !== 'string') return [this.#referenceTo(part)];
      return this.#origins.isPublic(part) ? this.#withPlaces(part) : this.#keptPrivate(part);
    });
    return shellWord(parts);
  }

  /** `NAME=value` for the shell. Undefined if the command gets the variable as a secret. */
  assignment(name: string, value: string): string | undefined {
    const source = this.#origins.sourceOfVariable(name, value);
    if (source === undefined) return `${name}=${this.word(value)}`;
    const reference = this.#referenceTo(source);
    return reference.variable === name ? undefined : `${name}=${shellWord([reference])}`;
  }

  /** The text of a file with a slot for each variable, and whether the rest may be committed. */
  template(text: string): { readonly text: string; readonly isPublic: boolean } {
    const parts = this.#origins.split(text);
    const slots = parts
      .flatMap((part) =>
        typeof part === 'string' ? this.#withPlaces(part) : [this.#referenceTo(part)],
      )
      .map((part) => (typeof part === 'string' ? part : slotFor(part.variable)));
    return {
      text: slots.join(''),
      isPublic: parts.every((part) => typeof part !== 'string' || this.#origins.isPublic(part)),
    };
  }

  #withPlaces(text: string): Part[] {
    const place = this.#places.find(({ pattern }) => pattern.test(text));
    if (place === undefined) return [text];
    return text
      .split(place.pattern)
      .flatMap((rest, index) => (index === 0 ? [] : place.parts).concat(this.#withPlaces(rest)));
  }

  #keptPrivate(text: string): Part[] {
    const option = /^-[\w.-]+=(?=[^=])/.exec(text)?.[0] ?? '';
    const start = this.#origins.isPublic(option) ? option : '';
    const value = valueOfFile(text.slice(start.length));
    return [start, this.#referenceTo({ value }), text.slice(start.length + value.length)];
  }

  #inPrivateFile(value: string): PrivateValue {
    const file = this.privateWords.getOrInsertComputed(value, () =>
      join(privateFolder, `value-${this.privateWords.size + 1}`),
    );
    return { file: join(this.#start.folder, file), value };
  }

  #referenceTo(source: PrivateValue): { readonly variable: string } {
    const { file, variable, value } = isTyped(source) ? this.#inPrivateFile(source.value) : source;
    const name = this.#names.getOrInsertComputed(JSON.stringify([file, variable]), () => {
      const wanted = variable ?? `SECRET_${basename(file!).replace(/^\./, '').toUpperCase()}`;
      return this.#freeName(wanted.replaceAll(/\W/g, '_'), value);
    });
    this.secrets.set(name, {
      ...(file !== undefined && { file: this.pathText(file) }),
      ...(variable !== undefined && { variable }),
    });
    return { variable: name };
  }

  /** All commands get all secrets, so no program may have had another value under the name. */
  #freeName(wanted: string, value: string): string {
    const isTaken = (name: string): boolean =>
      this.secrets.has(name) ||
      /^(DATA|PROJECT)_FOLDER$/.test(name) ||
      this.#start.runs.some(({ environment }) => (environment.get(name) ?? value) !== value);
    let name = wanted;
    for (let number = 2; isTaken(name); number++) name = `${wanted}_${number}`;
    return name;
  }
}

/** `/root` is not the home folder in `/srv/root` or `/rootfs`, but it is in `-I/root`. */
const patternFor = (folder: string): RegExp =>
  new RegExp(String.raw`(?:(?<![\w.})])|(?<=(?:^|\s)-\w+))${RegExp.escape(folder)}(?![\w.-])`);

function shellWord(all: readonly Part[]): string {
  const parts = all.filter((part) => part !== '');
  if (parts.every((part) => typeof part === 'string')) return quoted(parts.join(''));
  const texts = parts.map((part, index) => {
    if (typeof part === 'string') return part.replaceAll(/[$`"\\]/g, '\\$&');
    const next = parts[index + 1];
    return typeof next === 'string' && /^\w/.test(next)
      ? `\${${part.variable}}`
      : `$${part.variable}`;
  });
  return `"${texts.join('')}"`;
}
