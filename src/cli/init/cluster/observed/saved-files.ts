/** Collects the files that a draft needs beside it: what the script generated, and initial data. */
import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { homeFolder } from '../../../../core/host/home.ts';
import { isWithin, realPath } from '../../../../core/host/paths.ts';
import type { ObservedStart, ProgramRun } from '../../../../core/model/observed-start.ts';
import type { Origins } from '../../../../redaction/drafts/origins.ts';
import type { Literal } from '../../typescript.ts';
import type { DraftFile } from '../nodes-draft.ts';
import { isCache, type ObservedFiles, pathsOf } from './files.ts';
import { privateFolder, type References } from './references.ts';

export const savedFolder = 'dsp-files';

const fileBytesMax = 2 ** 20;
const filesMax = 100;

export class SavedFiles {
  /** By their paths in the project. */
  readonly files = new Map<string, DraftFile>();
  /** Programs and libraries that the script has built or unpacked. The user must provide them. */
  readonly built = new Set<string>();
  /** The paths at which the commands find `files`. */
  readonly paths = new Set<string>();
  /** Whether a file is private because it has a path of the home folder. */
  hasHomePath = false;
  readonly #homes = [homeFolder(), realPath(homeFolder())].filter((home) => home !== '/');
  readonly #namingProject = new Set<'text' | 'binary' | 'archive'>();
  readonly #start: ObservedStart;
  readonly #observed: ObservedFiles;
  readonly #origins: Origins;
  readonly #references: References;

  constructor(
    start: ObservedStart,
    observed: ObservedFiles,
    origins: Origins,
    references: References,
  ) {
    this.#start = start;
    this.#observed = observed;
    this.#origins = origins;
    this.#references = references;
  }

  /**
   * Whether the nodes must find the project at its present path, which binary files have. In an
   * archive that is mostly a line of a log, unless the server's settings had the path too.
   */
  get needsAlias(): boolean {
    const kinds = this.#namingProject;
    return kinds.has('binary') || (kinds.has('archive') && kinds.has('text'));
  }

  /** The option `folderAlias`. A path of the home folder stays with the files that have it. */
  alias(): Literal {
    const { folder } = this.#start;
    if (!this.#isInHome()) return folder;
    const content = Buffer.from(`${folder}\n`);
    this.hasHomePath = true;
    return new Map([['file', this.#add('folder-alias', { content, mode: 0o600 }, false)]]);
  }

  #isInHome(): boolean {
    return this.#homes.some((home) => isWithin(this.#start.folder, home));
  }

  /** Binary data can have no variable in place of a path. */
  #isPublicData(data: Buffer, usesPaths: boolean): boolean {
    const hasHomePath =
      usesPaths &&
      (this.#homes.some((home) => data.includes(`${home}/`)) ||
        (this.#isInHome() && data.includes(this.#start.folder)));
    this.hasHomePath ||= hasHomePath;
    return !hasHomePath && this.#origins.isPublicData(data);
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
    for (const path of [...hidden, ...saved]) this.paths.add(path);
    const textOf = (path: string): string => this.#references.pathText(path);
    return new Map([
      ...hidden.toSorted().map((path) => [textOf(path), textOf(path)] as const),
      ...saved.toSorted().map((path) => [textOf(path), this.save(path)] as const),
    ]);
  }

  #isProgram(path: string): boolean {
    if (this.#observed.stats(path)!.size > fileBytesMax) return true;
    const isCompiled = this.#observed.content(path).subarray(1, 4).toString() === 'ELF';
    return isCompiled || /\.(jar|class|beam|dll)$/.test(path);
  }

  /** Returns the path of the copy, or that of the private file which the script had copied. */
  save(path: string): string {
    const bytes = this.#observed.content(path);
    const original = this.#origins.originalOf(bytes);
    if (original !== undefined) return this.#references.pathText(original);
    const isText = isUtf8(bytes) && !bytes.includes(0);
    if (bytes.includes(this.#start.folder)) this.#namingProject.add(isText ? 'text' : 'binary');
    const template = isText ? this.#references.template(bytes.toString()) : undefined;
    const isPublic = template?.isPublic ?? this.#isPublicData(bytes, true);
    const name = this.#references.pathText(path).replace(/^~/, 'home').replaceAll('../', 'up/');
    const file = {
      content: template === undefined ? bytes : Buffer.from(template.text),
      mode: this.#observed.stats(path)!.mode & 0o777,
    };
    return this.#add(name, file, isPublic && this.#origins.isPublic(path));
  }

  #add(name: string, { content, mode }: Required<DraftFile>, isPublic: boolean): string {
    const target = join(isPublic ? savedFolder : privateFolder, name);
    this.files.set(target, { content, mode: isPublic ? mode : mode & 0o700 });
    return target;
  }

  /**
   * Saves those files of a data folder that `isOwn` accepts, and returns the path of the archive.
   * Undefined if they are too large.
   */
  archive(name: string, folder: string, isOwn: (path: string) => boolean): string | undefined {
    const paths = this.#observed.entriesBelow(folder, isOwn);
    const content = this.#start.archive(
      folder,
      paths.map((path) => relative(folder, path)),
    );
    if (content === undefined) return undefined;
    const data = gunzipSync(content);
    if (data.includes(this.#start.folder)) this.#namingProject.add('archive');
    const isPublic = this.#isPublicData(data, this.needsAlias);
    return this.#add(`${name}.tar.gz`, { content, mode: 0o644 }, isPublic);
  }
}
