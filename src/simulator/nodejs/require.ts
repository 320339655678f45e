/**
 * `require` of what is only known when a program runs: by a computed name, or by a function of
 * `createRequire`. Everything else is in the program's bundle.
 *
 * A file that is also in the bundle is evaluated a second time.
 */
import module, { createRequire, isBuiltin } from 'node:module';
import { dirname, extname } from 'node:path';
import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { BundleHost } from './bundle.ts';
import { bundleFor } from './bundles.ts';
import { nativeAddOn } from './ending.ts';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';
import { type Scope, scoped } from './scoped-code.ts';

type Require = BundleHost['require'];

interface Module {
  exports: unknown;
  readonly id: string;
  readonly filename: string;
}

interface Loading {
  readonly host: NodeJsHost;
  /** A module of Node.js, without `node:`. */
  readonly builtin: (name: string) => unknown;
  readonly scope: Scope;
}

export interface NodeModule {
  createRequire(place: string | URL): Require;
}

/** `import()` of what is only known when a program runs. Each file is evaluated once. */
export function importOf({ host, builtin }: Loading, hostOf: (file: string) => BundleHost) {
  const loaded = new Map<string, Promise<object>>();
  return async ({ url }: { readonly url: string }, name: unknown): Promise<object> => {
    const asked = String(name);
    if (isBuiltin(asked)) {
      const found = builtin(asked.replace(/^node:/, '')) as object;
      return { ...found, default: found };
    }
    const file = asked.startsWith('file:')
      ? fileURLToPath(asked)
      : resolved(createRequire(url), asked);
    const known = loaded.get(file);
    if (known !== undefined) return known;
    const made = host.await(bundleFor({ file })).then((bundle) => bundle.run(hostOf(file)));
    loaded.set(file, made);
    return made;
  };
}

/** `node:module` of one program. */
export function nodeModuleOf(loading: Loading, importFrom: BundleHost['import']): NodeModule {
  const loaded = new Map<string, Module>();
  const requireFrom = (place: string | URL): Require => {
    const real = createRequire(place);
    const require: Require = (name) => {
      if (isBuiltin(name)) return loading.builtin(name.replace(/^node:/, ''));
      const file = resolved(real, name);
      const known = loaded.get(file);
      if (known !== undefined) return known.exports;
      const made: Module = { exports: {}, id: file, filename: file };
      loaded.set(file, made);
      try {
        evaluate(made, requireFrom(file), importFrom, loading);
      } catch (error) {
        loaded.delete(file);
        throw error;
      }
      return made.exports;
    };
    // Tools such as Knex look here for what can be loaded. Hooks that they add have no effect.
    const extensions = { '.js'() {}, '.json'() {}, '.node'() {} };
    return Object.assign(require, {
      resolve: real.resolve,
      cache: {},
      main: undefined,
      extensions,
    });
  };
  // These lead to dsp's own modules.
  const exported = Object.entries(module).filter(
    ([name]) => !/^(Module|_cache|_pathCache)$/.test(name),
  );
  const others = refusing(loading.host, 'module', Object.fromEntries(exported), passing);
  const Module = Object.assign(function Module() {}, others);
  return Object.assign(Module, {
    Module,
    _cache: {},
    createRequire: (place: string | URL) => requireFrom(place),
    // Programs call these at their start, and do not depend on the effect.
    enableCompileCache: () => ({ status: module.constants.compileCacheStatus.DISABLED }),
    flushCompileCache() {},
    setSourceMapsSupport() {},
    syncBuiltinESMExports() {},
  });
}

const passing =
  '_nodeModulePaths _resolveFilename findPackageJSON findSourceMap getSourceMapsSupport isBuiltin SourceMap stripTypeScriptTypes';

/** Programs often try packages that may not be installed, and catch this error. */
function resolved(real: NodeJS.Require, name: string): string {
  try {
    return real.resolve(name);
  } catch {
    const code = 'MODULE_NOT_FOUND';
    throw Object.assign(new Error(`Cannot find module '${name}'`), { code });
  }
}

/** What stands before it tells a call of `import` from a method with that name. */
const importCall = /(?<=(?:\b(?:await|return)|=>|[=(:?&|[])\s*)\bimport\(/g;

function evaluate(
  made: Module,
  require: Require,
  importFrom: BundleHost['import'],
  { host, scope }: Loading,
): void {
  const file = made.filename;
  if (extname(file) === '.node') nativeAddOn(file);
  const code = readFileSync(file, 'utf8');
  if (extname(file) === '.json') return void (made.exports = JSON.parse(code));
  if (isModule(file))
    host.refuse(`${file}, an ES module whose name is only known when the program runs,`);
  const body = code.replace(/^#!.*/, '').replace(importCall, '$dsp.import(');
  const own = {
    ...scope,
    import: (name: unknown) => importFrom({ url: pathToFileURL(file).href }, name),
  };
  const wrapped = `function (exports, require, module, __filename, __dirname) { ${body}\n}`;
  const run = scoped(wrapped, file)(own) as (...given: readonly unknown[]) => void;
  run.call(made.exports, made.exports, require, made, file, dirname(file));
}

function isModule(file: string): boolean {
  if (extname(file) !== '.js') return extname(file) === '.mjs';
  const found = module.findPackageJSON(pathToFileURL(file));
  if (found === undefined) return false;
  return (JSON.parse(readFileSync(found, 'utf8')) as { type?: string }).type === 'module';
}
