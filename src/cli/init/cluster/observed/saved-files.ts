/** Collects the files that a draft needs beside it: what the script generated, and initial data. */
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { homeFolder } from '../../../../core/host/home.ts';
import { isWithin } from '../../../../core/host/paths.ts';
import type { ObservedStart, ProgramRun } from '../../../../core/model/observed-start.ts';
import type { DraftFile } from '../nodes-draft.ts';
import { withoutSecrets } from './command-text.ts';
import { isCache, type ObservedFiles, pathsOf } from './files.ts';

export const savedFolder = 'dsp-files';

const fileBytesMax = 2 ** 20;
const filesMax = 100;

export class SavedFiles {
  /** By their paths in the project. */
  readonly files = new Map<string, DraftFile>();
  /** Programs and libraries that the script has built or unpacked. The user must provide them. */
  readonly built = new Set<string>();
  /** Some saved file has the project's absolute path. */
  namesProject = false;
  readonly #start: ObservedStart;
  readonly #observed: ObservedFiles;

  constructor(start: ObservedStart, observed: ObservedFiles) {
    this.#start = start;
    this.#observed = observed;
  }

  /** As a configuration writes it. */
  pathText(path: string): string {
    const { folder } = this.#start;
    if (isWithin(path, folder)) return `./${relative(folder, path)}`;
    const home = homeFolder();
    return home !== '/' && isWithin(path, home) ? `~/${relative(home, path)}` : path;
  }

  /** What these programs have run, read or been given, and not written. */
  inputsOf(runs: readonly ProgramRun[]): string[] {
    const named = runs.flatMap(({ program, words, folder }) => [
      program,
      ...words.slice(1).map((word) => resolve(folder, word.replace(/^-[\w.-]+=/, ''))),
    ]);
    const own = pathsOf(runs, 'written');
    return [...new Set([...pathsOf(runs, 'read'), ...named])].filter(
      (path) =>
        !own.has(path) && !isCache(path) && this.#observed.stats(path)?.isDirectory() === false,
    );
  }

  /** The field `files`: generated inputs, and those of the host that a data folder would hide. */
  filesFor(inputs: readonly string[], dataFolders: readonly string[]): Map<string, string> {
    const generated = inputs.filter((path) => this.#observed.isGenerated(path));
    const isBuilt = (path: string): boolean => generated.length > filesMax || this.#isProgram(path);
    for (const path of generated.filter(isBuilt)) this.built.add(path);
    const saved = generated.filter((path) => !isBuilt(path));
    const { folder: project } = this.#start;
    const hidden = inputs
      .filter((path) => !saved.includes(path) && (existsSync(path) || this.built.has(path)))
      .flatMap((path) => {
        const folder = dataFolders.findLast((each) => isWithin(path, each));
        if (folder === undefined) return [];
        if (folder !== project && isWithin(project, folder) && isWithin(path, project))
          return [project];
        const entry = join(folder, relative(folder, path).split('/')[0]!);
        return [dataFolders.some((each) => isWithin(each, entry)) ? path : entry];
      });
    return new Map([
      ...hidden.toSorted().map((path) => [this.pathText(path), this.pathText(path)] as const),
      ...saved.toSorted().map((path) => [this.pathText(path), this.save(path)] as const),
    ]);
  }

  #isProgram(path: string): boolean {
    if (this.#observed.stats(path)!.size > fileBytesMax) return true;
    const isCompiled = this.#observed.content(path).subarray(1, 4).toString() === 'ELF';
    return isCompiled || /\.(jar|class|beam|dll)$/.test(path);
  }

  /** Returns the path of the copy. */
  save(path: string): string {
    const target = join(savedFolder, this.pathText(path).replace(/^~/, 'home'));
    // This encoding keeps every byte.
    const text = this.#observed.content(path).toString('latin1');
    const asBytes = (each: string): string => Buffer.from(each).toString('latin1');
    const secrets = this.#start.secrets.map(asBytes);
    this.namesProject ||= text.includes(asBytes(this.#start.folder));
    const content = Buffer.from(withoutSecrets(text, { ...this.#start, secrets }), 'latin1');
    this.files.set(target, { content, mode: this.#observed.stats(path)!.mode & 0o777 });
    return target;
  }

  /**
   * Saves those files of a data folder that `isOwn` accepts, and returns the path of the archive.
   * Undefined if they are too large, or have a secret.
   */
  archive(name: string, folder: string, isOwn: (path: string) => boolean): string | undefined {
    const paths = this.#observed.entriesBelow(folder, isOwn);
    const content = this.#start.archive(
      folder,
      paths.map((path) => relative(folder, path)),
    );
    if (content === undefined) return undefined;
    const target = join(savedFolder, `${name}.tar.gz`);
    this.files.set(target, { content, mode: 0o644 });
    return target;
  }
}
