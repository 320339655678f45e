/**
 * Turns a user's program and its dependencies into one function that can run many times in this
 * process, each time with module state, globals and modules of Node.js of its own.
 *
 * The bundler resolves imports as Node.js does, and removes types. Places in stack traces are those
 * of the original files.
 */
import type { SourceMapPayload } from 'node:module';
import { dirname, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { stripVTControlCharacters } from 'node:util';
import {
  entryId,
  missing,
  modulesOfNode,
  program,
  replacedPackages,
  sharedWithDsp,
} from './bundled-modules.ts';
import { bundler } from './bundler.ts';
import { places } from './file-places.ts';
import type { Entry } from './program-entry.ts';
import { mapStackTraces } from './stack-traces.ts';
import { type Scope, scoped } from './scoped-code.ts';
import { nativeAddOn } from './ending.ts';
import { threadStreamWith } from './thread-stream.ts';
import { messageOf, usageError } from '../../core/errors.ts';

/** What the code of a bundle gets as `$dsp`. */
export interface BundleHost extends Scope {
  /** A module of Node.js, without `node:`. */
  readonly module: (name: string) => unknown;
  /** A module whose name is only known when the program runs. */
  readonly require: (name: string) => unknown;
  /** The same for `import()`; `from` is the `import.meta` of the file that calls it. */
  readonly import: (from: { readonly url: string }, name: unknown) => Promise<object>;
}

export interface Bundle {
  /** The files that it was made of. */
  readonly files: readonly string[];
  /** Resolves with the exports of the program's first file, once that has been evaluated. */
  run(host: BundleHost): Promise<object>;
}

/** Throws a usage error that names the mistake. */
export async function bundleOf(entry: Entry): Promise<Bundle> {
  const { code, map, modulesOfDsp, files } = await bundled(entry);
  const name = mapStackTraces(() => JSON.parse(map) as SourceMapPayload, dirname(entry.file));
  const evaluate = scoped(`(async () => { ${code}\n})()`, name, map);
  const imports = modulesOfDsp.map(async (id) => [id, await import(pathToFileURL(id).href)]);
  const shared = Object.fromEntries(await Promise.all(imports)) as object;
  return {
    files,
    async run(host) {
      let exported = {};
      const done = (program: object): void => void (exported = program);
      const load = (file: string) => host.import({ url: pathToFileURL(entry.file).href }, file);
      const threadStream = (): object => threadStreamWith(load);
      const scope = { ...host, shared, done, nativeAddOn, threadStream };
      await evaluate(scope);
      return exported;
    },
  };
}

const shortened = (file: string): string => {
  const path = file.startsWith('file:') ? fileURLToPath(file) : file;
  return relative(process.cwd(), path) || path;
};

interface Bundled {
  readonly code: string;
  /** The source map, as JSON. */
  readonly map: string;
  /** The files of dsp that the program imports. */
  readonly modulesOfDsp: readonly string[];
  readonly files: readonly string[];
}

async function bundled(entry: Entry): Promise<Bundled> {
  const { file, conditions = [] } = entry;
  const modulesOfDsp = new Set<string>();
  const rolldown = await bundler();
  try {
    const build = await rolldown({
      input: entryId,
      platform: 'node',
      logLevel: 'silent',
      transform: { define: { 'import.meta': '$importMeta' } },
      ...(conditions.length > 0 && {
        resolve: { conditionNames: [...conditions, 'node', 'default'] },
      }),
      plugins: [
        modulesOfNode,
        replacedPackages,
        sharedWithDsp(modulesOfDsp, file),
        program(entry),
        missing,
        places(file),
      ],
    });
    const { output } = await build.generate({
      format: 'esm',
      sourcemap: true,
      sourcemapExcludeSources: true,
      codeSplitting: false,
      file: `${file}.bundle.js`,
    });
    await build.close();
    const [{ code, map, moduleIds }] = output;
    const files = moduleIds.filter((id) => id.startsWith('/'));
    return {
      code: code
        .replace(/^export \{\};?$/m, '')
        // The bundler's own, which `define` does not reach.
        .replace(/\bimport\.meta\.url\b/, "''"),
      map: map!.toString(),
      modulesOfDsp: [...modulesOfDsp],
      files,
    };
  } catch (cause) {
    throw usageError(
      `${shortened(file)} cannot be loaded: ${firstError(messageOf(cause))}`,
      undefined,
      cause,
    );
  }
}

/** The first error of the bundler, without its colours and its name: `line 3: Unexpected token`. */
function firstError(text: string): string {
  const lines = stripVTControlCharacters(text).split('\n');
  const first = lines.find((line) => line.includes('Error') || /^\[(?!plugin )/.test(line));
  const place = /\[ (?:.*?):(\d+):\d+ \]/.exec(stripVTControlCharacters(text));
  const message = (first ?? lines[0]!).replace(/^(\[\w+\]|Error:) /, '');
  return place === null ? message : `line ${place[1]}: ${message}`;
}
