/**
 * Compiles one source file of a simulated program into a function that each start of the program
 * calls again. TypeScript loses its types, `import()` is redirected to the simulator's loader, and
 * the code is wrapped as CommonJS or as an ES module.
 */
import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { memoize } from '../../../core/data/memoize.ts';
import { lineStartsOf, positionAt } from '../../../runtimes/coverage/positions.ts';
import { noteCompiled } from '../../../runtimes/coverage/session.ts';
import { readSource } from '../../../runtimes/coverage/read-source.ts';
import { mapStackTraces } from '../stack-traces.ts';
import { Edits } from './edits.ts';
import { type ModuleShape, rewriteModule } from './es-syntax.ts';
import { isTypeScript, oxc } from './oxc.ts';
import { importName, type Scoped, scoped } from './scoped-code.ts';

export interface CompileOptions {
  /** Whether the program is started by `tsx`, `ts-node` or the like. */
  readonly hasTypeScriptLoader: boolean;
  /** Whether coverage counts this copy of the code. */
  readonly isCounted: boolean;
}

export interface CompiledFile {
  /** Takes the program's globals and `import` function, and returns the module's wrapper. */
  readonly run: Scoped;
  /** The imports and exports of an ES module. Undefined for CommonJS. */
  readonly shape?: ModuleShape;
  /**
   * Whether it is an ES module that `tsx` or `ts-node` would turn into CommonJS. Such a module also
   * gets `require` and the other CommonJS variables.
   */
  readonly isTranspiled?: boolean;
  /** Whether importers get its `module.exports`. */
  readonly hasCommonJsExports: boolean;
}

export class SourceError extends SyntaxError {
  constructor(path: string, line: number | undefined, reason: string) {
    super(line === undefined ? reason : `line ${line}: ${reason}`);
    this.stack = `SyntaxError: ${reason}\n    at ${path}:${line ?? 1}:1`;
  }
}

interface JavaScript extends CompileOptions {
  readonly path: string;
  readonly code: string;
  /** The source map of compiled TypeScript, as JSON. */
  readonly map?: string;
}

const commonJsVariables = 'exports,require,module,__filename,__dirname';

/** Throws a `SourceError`. */
export function compile(path: string, source: string, options: CompileOptions): CompiledFile {
  const plain = isTypeScript(path) ? withoutTypes(path, source) : { code: source };
  // Comments out a shebang line, and redirects `eval('import(…)')` to the simulator's loader. That
  // idiom is the usual way to keep TypeScript from turning `import()` into `require`.
  const code = plain.code
    .replace(/^#!/, '//')
    .replaceAll(/(\beval\(\s*['"`])import\(/g, `$1${importName}(`);
  const file = { ...options, ...plain, path, code };
  if (isDeclaredModule(path)) return asModule(file, false);
  try {
    return asCommonJs(file);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    // As in Node.js, a file of undeclared type is an ES module if it cannot be parsed as CommonJS.
    if (!path.endsWith('.cjs'))
      return asModule(file, options.hasTypeScriptLoader || path.endsWith('.cts'));
    throw asSourceError(path, error);
  }
}

/** Whether the extension, or else the nearest package.json, declares the file an ES module. */
const isDeclaredModule = (path: string): boolean =>
  /\.m[jt]s$/.test(path) || (!/\.c[jt]s$/.test(path) && isInModulePackage(dirname(path)));

const isInModulePackage = memoize((folder): boolean => {
  if (basename(folder) === 'node_modules') return false;
  const manifest = join(folder, 'package.json');
  if (!existsSync(manifest))
    return folder !== dirname(folder) && isInModulePackage(dirname(folder));
  return (JSON.parse(readSource(manifest) ?? '{}') as { type?: string }).type === 'module';
});

function withoutTypes(path: string, source: string): Pick<JavaScript, 'code' | 'map'> {
  const { code, map, errors } = oxc().transformSync(path, source, { sourcemap: true });
  const [error] = errors as (Error & { loc?: { line: number } })[];
  if (error !== undefined) {
    // Keeps the first line of the message, without colours and the `[CODE]` prefix.
    const [reason] = stripVTControlCharacters(error.message)
      .replace(/^\[\w+\] /, '')
      .split('\n');
    throw new SourceError(path, error.loc?.line, reason!);
  }
  // The compiler appends `export {};` to a file that imports only types. If the file is CommonJS,
  // that last line is removed, because it would make the file an ES module.
  const isCommonJs = /\b(?:require\(|exports\b)/.test(code);
  return {
    code: isCommonJs ? code.replace(/^export \{\};\n(?![^])/m, '') : code,
    map: JSON.stringify({ ...map, sources: [basename(path)], sourcesContent: undefined }),
  };
}

function asCommonJs(file: JavaScript): CompiledFile {
  const edits = new Edits(file.code);
  if (/\bimport\s*\(/.test(file.code)) {
    const { module } = oxc().parseSync(file.path, file.code, {
      lang: 'js',
      sourceType: 'commonjs',
    });
    for (const { start } of module.dynamicImports)
      edits.overwrite(start, start + importName.length, importName);
  }
  return {
    run: compileWrapped(file, `function(${commonJsVariables}){`, edits, '}'),
    hasCommonJsExports: true,
  };
}

/**
 * Wraps an ES module in a `ModuleBody` function, which `EsModule` calls to link and run it. For
 * `import { a } from 'x'; export let b = a;` the wrapper declares `let a`, and calls `$dspLink([()
 * => b], [(value) => { a = value }])` with getters for the exports and setters for the imports. It
 * then pauses (`yield` or `await`) until the dependencies have run.
 */
function asModule(file: JavaScript, isTranspiled: boolean): CompiledFile {
  const { path, code } = file;
  const { program, errors } = oxc().parseSync(path, code, {
    lang: 'js',
    sourceType: 'module',
    preserveParens: true,
  });
  // Throws the first error, if there is one.
  for (const { labels, message } of errors)
    throw new SourceError(
      path,
      positionAt(lineStartsOf(code), labels[0]?.start ?? 0).line,
      message,
    );
  const edits = new Edits(code);
  const shape = rewriteModule(program, edits);
  const imports = [...shape.imports.keys()];
  const getters = Array.from(shape.variables.keys(), (name) => `()=>${name}`);
  const setters = imports.map((name) => `($dsp)=>{${name}=$dsp}`);
  const link = `$dspLink([${getters.join()}],[${setters.join()}])`;
  const head = [
    `(${isTranspiled ? commonJsVariables : ''})=>`,
    `(${shape.hasTopLevelAwait ? 'async function' : 'function*'}($dspLink,$dspSet){'use strict';`,
    imports.length > 0 ? `let ${imports.join()};` : '',
    shape.hasTopLevelAwait ? `{const $dsp=${link};$dsp&&await $dsp}` : `yield ${link};`,
  ];
  // TypeScript may use `import` statements and still export through `module.exports`.
  const hasCommonJsExports =
    isTranspiled && shape.exports.size + shape.stars.length === 0 && /\bexports\b/.test(code);
  try {
    return {
      run: compileWrapped(file, head.join(''), edits, '})'),
      shape,
      isTranspiled,
      hasCommonJsExports,
    };
  } catch (error) {
    throw error instanceof SyntaxError ? asSourceError(path, error) : error;
  }
}

/** Converts a syntax error of V8. Node.js begins its stack with `FILE:LINE`. */
function asSourceError(path: string, { stack = '', message }: SyntaxError): SourceError {
  const line = /^.*:(\d+)\n/.exec(stack)?.[1];
  return new SourceError(path, line === undefined ? undefined : Number(line), message);
}

/**
 * Applies the edits, compiles the code between `head` and `tail`, and registers the changes so that
 * stack traces and coverage map back to the source.
 */
function compileWrapped(
  { path, map, isCounted }: JavaScript,
  head: string,
  edits: Edits,
  tail: string,
): Scoped {
  const { code, insertions } = edits.apply();
  const registerForCoverage = (scriptId: string, text: string): void =>
    noteCompiled(scriptId, { path, map, insertions, lineStarts: lineStartsOf(text).slice(1) });
  // V8 shares one script, and its coverage counters, between identical sources. A marker keeps the
  // counted copy apart from an uncounted one.
  const countedMarker = isCounted ? '/* counted */' : '';
  const run = scoped(
    `${head}\n${code}\n${tail}${countedMarker}`,
    path,
    isCounted ? registerForCoverage : undefined,
  );
  mapStackTraces(path, { map, insertions });
  return run;
}
