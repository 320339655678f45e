/**
 * Reads, resolves and compiles the files of one program during one run. Compiled code is cached for
 * as long as dsp runs, because a series of runs starts a program thousands of times. Each run
 * checks once whether a file has changed.
 */
import { readFileSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { messageOf, usageError } from '../../../core/errors.ts';
import { inRunningCopy, isDspFile } from '../../../core/host/origin.ts';
import { decodeText } from '../../../core/text/decode-text.ts';
import { isCounting } from '../../../runtimes/coverage/session.ts';
import { noteProgress } from '../limits.ts';
import type { ProgramEntry } from '../program-entry.ts';
import { compile, type CompiledFile, type CompileOptions } from './compile.ts';
import { oxc } from './oxc.ts';
import {
  nodeModulePaths,
  type Resolved,
  resolvedFile,
  type Resolver,
  resolverFor,
} from './resolver.ts';

/** The text of each file across runs, by path. `stamp` is its change time and size. */
const sources = new Map<string, { readonly stamp: string; readonly text: string }>();

/** By path: the compiled file, and the text from which it was compiled. */
type Compilations = Map<string, { readonly text: string; readonly file: CompiledFile }>;

/** By the options of the compiler. */
const compilations = new Map<string, Compilations>();

/** The exports of dsp's own modules that programs import statically, by path. */
const modulesOfDsp = new Map<string, unknown>();

export const isCode = (path: string): boolean => !/\.(json|node)$/.test(path);

export class ProgramCode {
  readonly entry: ProgramEntry;
  readonly resolver: Resolver;
  /** The modules of `--require` and `--import`, which run before the entry file. */
  readonly preloads: Resolved[] = [];
  readonly #options: CompileOptions;
  readonly #compilations: Compilations;
  /** The texts that this run has read, by path. They are not checked for changes again. */
  readonly #texts = new Map<string, string>();

  /** Throws a usage error for a missing preload, or a syntax error in a static import. */
  static async of(entry: ProgramEntry, runsOn: 'node' | 'clients'): Promise<ProgramCode> {
    // Loaded now, so that nothing of it is attributed to a simulated program.
    oxc();
    // Only the code of nodes counts for coverage, and only while coverage is being collected.
    const code = new ProgramCode(entry, runsOn === 'node' && isCounting());
    code.#findPreloads();
    await code.#compileStaticImports();
    return code;
  }

  private constructor(entry: ProgramEntry, isCounted: boolean) {
    this.entry = entry;
    this.resolver = resolverFor(entry);
    this.#options = { hasTypeScriptLoader: entry.hasTypeScriptLoader ?? false, isCounted };
    const key = JSON.stringify(this.#options);
    if (!compilations.has(key)) compilations.set(key, new Map());
    this.#compilations = compilations.get(key)!;
  }

  textOf(path: string): string {
    const cached = this.#texts.get(path);
    if (cached !== undefined) return cached;
    const { ctimeMs, size } = statSync(path);
    const stamp = `${ctimeMs} ${size}`;
    if (sources.get(path)?.stamp !== stamp) {
      sources.set(path, { stamp, text: decodeText(readFileSync(path)) });
      // Resets the watchdog for endless loops, because loading a large application takes long.
      noteProgress();
    }
    const { text } = sources.get(path)!;
    this.#texts.set(path, text);
    return text;
  }

  /** A hook in `require.extensions` may pass source code that differs from the file. */
  compiled(path: string, text = this.textOf(path)): CompiledFile {
    const cached = this.#compilations.get(path);
    if (cached?.text === text) return cached.file;
    const file = compile(path, text, this.#options);
    this.#compilations.set(path, { text, file });
    return file;
  }

  /** Resolves `name` from the file `from`, by the rules of `import` or else of `require`. */
  resolve(name: string, from: string, isRequired = false): Resolved {
    if (!isRequired) return this.resolver.import(name, from);
    const paths = nodeModulePaths(dirname(from));
    return resolvedFile(this.resolver.require(name, { filename: from, paths }));
  }

  /**
   * Whether the import is one of dsp's own modules. A program shares these with dsp, so that both
   * have the same classes. The entry file is never shared, because a node may run a program that
   * comes with dsp, such as its mock mail server.
   */
  isOfDsp(name: string, path: string): boolean {
    return (name === 'dsp-harness' || isDspFile(path)) && path !== this.entry.file;
  }

  /** The exports of one of dsp's own modules, taken from the copy of dsp that is running. */
  moduleOfDsp(path: string): unknown {
    return modulesOfDsp.get(path) ?? createRequire(path)(inRunningCopy(path));
  }

  #findPreloads(): void {
    const { file, preloads = [], cwd = dirname(file) } = this.entry;
    for (const { name, isRequired } of preloads) {
      if (isBuiltin(name)) continue;
      const found = this.#tryToResolve(name, join(cwd, 'package.json'), isRequired);
      if (found === undefined) throw loadError(file, `its preload ${name} is not found`);
      this.preloads.push(found);
    }
  }

  /**
   * Compiles all files that static imports reach, so that syntax errors show before the run. The
   * set `paths` grows during the loop.
   */
  async #compileStaticImports(): Promise<void> {
    const paths = new Set([...this.preloads.flatMap(({ path }) => path ?? []), this.entry.file]);
    for (const from of paths) {
      const { shape, isTranspiled } = isCode(from) ? this.#compileOrRefuse(from) : {};
      for (const name of shape?.requests ?? []) {
        const path = isBuiltin(name)
          ? undefined
          : this.#tryToResolve(name, from, isTranspiled)?.path;
        if (path === undefined) continue;
        if (!this.isOfDsp(name, path)) paths.add(path);
        // dsp's own modules are imported ahead of time. A test runner has its own copies of dsp's
        // sources, which `import` returns and `require` does not.
        else if (!modulesOfDsp.has(path))
          modulesOfDsp.set(path, await import(resolvedFile(inRunningCopy(path)).url));
      }
    }
  }

  #compileOrRefuse(path: string): CompiledFile {
    try {
      return this.compiled(path);
    } catch (cause) {
      throw loadError(path, messageOf(cause), cause);
    }
  }

  #tryToResolve(name: string, from: string, isRequired?: boolean): Resolved | undefined {
    try {
      return this.resolve(name, from, isRequired);
    } catch {
      return undefined;
    }
  }
}

const loadError = (path: string, reason: string, cause?: unknown): Error =>
  usageError(
    `${relative(process.cwd(), path)} cannot be loaded: ${reason}`,
    'if Node.js runs it, try --runtime process',
    cause,
  );
