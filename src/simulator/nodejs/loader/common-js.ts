/**
 * `node:module` and `require` for one start of a program. Loading goes through the same replaceable
 * functions as in Node.js, because instrumentation and aliases depend on them.
 */
import real, { isBuiltin } from 'node:module';
import { dirname, extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { messageOf } from '../../../core/errors.ts';
import { loadAddOn } from '../add-ons.ts';
import type { NodeJsHost } from '../host.ts';
import { refusing } from '../refusing.ts';
import type { ProgramCode } from './program-code.ts';
import { nodeModulePaths } from './resolver.ts';

export interface CommonJsModule {
  id: string;
  path: string;
  exports: unknown;
  filename: string | null;
  loaded: boolean;
  parent: Parent;
  children: CommonJsModule[];
  paths: string[];
  load(file: string): void;
  require(name: string): unknown;
  _compile(text: string, file: string): unknown;
}

type Parent = CommonJsModule | null | undefined;
type Extensions = Record<string, (module: CommonJsModule, file: string) => unknown>;

interface ModuleClass {
  new (id?: string, parent?: Parent): CommonJsModule;
  _cache: Record<string, CommonJsModule | undefined>;
  _extensions: Extensions;
  _load(name: string, parent: Parent, isMain: boolean): unknown;
  _nodeModulePaths(folder: string): string[];
  _resolveFilename(name: string, parent: Parent, isMain: boolean, options?: object): string;
  _resolveLookupPaths(name: string, parent: Parent): string[] | null;
}

interface CommonJsSpec {
  readonly host: NodeJsHost;
  /** Reads, resolves and compiles the program's files. */
  readonly code: ProgramCode;
  /** Returns a module that the simulator provides instead of a file, or undefined. */
  readonly provided: (name: string) => unknown;
  /** Runs source text as the body of a module. */
  readonly run: (module: CommonJsModule, text: string, file: string) => unknown;
  /** Called with the entry module, before it runs. */
  readonly onMain: (main: CommonJsModule) => void;
}

/** Exports of `node:module` that programs get unchanged. */
const passedThrough =
  '_findPath _resolveLookupPaths findPackageJSON findSourceMap getSourceMapsSupport isBuiltin SourceMap stripTypeScriptTypes';

/** No-ops: programs call these during startup, and do not depend on their effect. */
const ignored = {
  enableCompileCache: () => ({ status: real.constants.compileCacheStatus.DISABLED }),
  getCompileCacheDir() {},
  flushCompileCache() {},
  setSourceMapsSupport() {},
  syncBuiltinESMExports() {},
};

export class CommonJs {
  /** The program's own `Module` class, which is also what `node:module` exports. */
  readonly Module: ModuleClass;
  readonly #spec: CommonJsSpec;
  #main: CommonJsModule | undefined;

  constructor(spec: CommonJsSpec) {
    this.#spec = spec;
    const Module = moduleClass(spec);
    const simulated = {
      ...ignored,
      Module,
      _cache: Object.create(null) as object,
      _pathCache: {},
      _extensions: extensionsOf(spec),
      _load: this.#load.bind(this),
      _nodeModulePaths: (folder: string) => [...nodeModulePaths(folder)],
      _resolveFilename: this.#resolve.bind(this),
      globalPaths: [],
      createRequire: (location: string | URL) => this.#requireOf(this.moduleAt(pathOf(location))),
      wrap: (code: string) => real.wrap(code),
    };
    // The remaining functions of `node:module` end the run, except those in `passedThrough`.
    const others = Object.fromEntries(
      Object.entries(real).filter(([name]) => !(name in simulated)),
    );
    this.Module = Object.assign(
      Module,
      refusing(spec.host, 'module', others, passedThrough),
      simulated,
    );
  }

  /** Creates a module object for a file, without adding it to the cache. */
  moduleAt(file: string, isMain = false): CommonJsModule {
    const paths = this.Module._nodeModulePaths(dirname(file));
    const module = Object.assign(new this.Module(file), { filename: file, paths });
    if (isMain) this.#setMain(module);
    return module;
  }

  /** `exports`, `require`, `module`, `__filename` and `__dirname`. */
  variablesOf(module: CommonJsModule, file: string): unknown[] {
    return [module.exports, this.#requireOf(module), module, file, dirname(file)];
  }

  #setMain(module: CommonJsModule): void {
    this.#main = Object.assign(module, { id: '.', parent: null });
    this.#spec.onMain(module);
  }

  #requireOf(module: CommonJsModule): object {
    const { Module } = this;
    const require = (name: string): unknown => module.require(name);
    const resolve = (name: string, options?: object): string =>
      Module._resolveFilename(name, module, false, options);
    resolve.paths = (name: string) => Module._resolveLookupPaths(name, module);
    require.resolve = resolve;
    require.main = this.#main;
    require.extensions = Module._extensions;
    require.cache = Module._cache;
    return require;
  }

  /** Implements `Module._resolveFilename`. */
  #resolve(name: string, parent: Parent, _isMain?: boolean, options?: object): string {
    if (isBuiltin(name)) return name;
    let firstError: unknown;
    try {
      return this.#spec.code.resolver.require(name, parent ?? {}, options);
    } catch (error) {
      firstError = error;
    }
    // Node's resolver does not know the extensions that this program has registered.
    const addedExtensions = Object.keys(this.Module._extensions).filter(
      (each) => !/^\.(js|json|node)$/.test(each),
    );
    for (const suffix of [...addedExtensions, ...addedExtensions.map((each) => `/index${each}`)]) {
      try {
        return this.#spec.code.resolver.require(name + suffix, parent ?? {}, options);
      } catch {
        // Try the next.
      }
    }
    throw firstError;
  }

  /** Implements `Module._load`: returns a module's exports, and runs it at the first use. */
  #load(name: string, parent: Parent, isMain: boolean): unknown {
    const { Module } = this;
    const { code, provided } = this.#spec;
    const file = Module._resolveFilename(name, parent, isMain);
    const providedModule = provided(isBuiltin(file) ? file : name);
    if (providedModule !== undefined) return providedModule;
    const cached = Module._cache[file];
    if (cached !== undefined) return cached.exports;
    // dsp's own modules are shared with the running dsp instead of being loaded again.
    if (code.isOfDsp(name, file)) return code.moduleOfDsp(file);
    // The module is cached before it runs, so that a cyclic `require` gets its partial exports.
    const module = (Module._cache[file] = new Module(file, parent));
    if (isMain) this.#setMain(module);
    try {
      module.load(file);
    } finally {
      if (!module.loaded) delete Module._cache[file];
    }
    return module.exports;
  }
}

/** Converts the argument of `createRequire` to a file path. A folder gets a dummy file name. */
function pathOf(location: string | URL): string {
  const path = String(location).startsWith('file:') ? fileURLToPath(location) : String(location);
  return path.endsWith('/') ? `${path}noop.js` : path;
}

/** Creates the `Module` constructor with its methods. `CommonJs` adds the static members. */
function moduleClass({ run }: CommonJsSpec): ModuleClass {
  const statics = Module as unknown as ModuleClass;
  function Module(this: CommonJsModule, id = '', parent?: Parent): void {
    this.id = id;
    this.path = dirname(id);
    this.exports = {};
    this.filename = null;
    this.loaded = false;
    this.children = [];
    this.parent = parent;
    parent?.children?.push(this);
  }
  Object.assign(Module.prototype as object, {
    load(this: CommonJsModule, file: string): void {
      this.filename = file;
      this.paths = statics._nodeModulePaths(dirname(file));
      (statics._extensions[extname(file)] ?? statics._extensions['.js']!)(this, file);
      this.loaded = true;
    },
    require(this: CommonJsModule, name: string): unknown {
      return statics._load(name, this, false);
    },
    _compile(this: CommonJsModule, text: string, file = ''): unknown {
      return run(this, text, file);
    },
  });
  return statics;
}

/** The initial `require.extensions`: the function that loads each type of file. */
function extensionsOf({ host, code }: CommonJsSpec): Extensions {
  const compile: Extensions[string] = (module, file) => module._compile(code.textOf(file), file);
  return {
    '.js': compile,
    '.json'(module, file) {
      const text = code.textOf(file);
      try {
        module.exports = JSON.parse(text);
      } catch (cause) {
        throw new SyntaxError(`${file}: ${messageOf(cause)}`, { cause });
      }
    },
    '.node': (module, file) => (module.exports = loadAddOn(host, file)),
    // Tools such as Knex check this entry to decide whether to register a compiler.
    ...(code.entry.hasTypeScriptLoader === true && { '.ts': compile }),
  };
}
