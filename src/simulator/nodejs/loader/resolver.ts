/** Asks the resolvers of Node.js which file a name stands for, and remembers their answers. */
import Module, { registerHooks } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { memoize } from '../../../core/data/memoize.ts';
import type { Entry } from '../program-entry.ts';
import { helperNamed, isTypeScript, typeScriptResolver } from './oxc.ts';

/** The part of a CommonJS module that resolution depends on. */
export interface Requirer {
  readonly filename?: string | null;
  readonly paths?: readonly string[];
}

/** Undocumented, but much of npm depends on them. */
const internals = Module as unknown as {
  _nodeModulePaths(folder: string): string[];
  _resolveFilename(name: string, parent: object, isMain: boolean, options: object): string;
};

export const nodeModulePaths: (folder: string) => readonly string[] = memoize((folder) =>
  internals._nodeModulePaths(folder),
);

type Settings = Pick<Entry, 'conditions' | 'nodePath' | 'hasTypeScriptLoader'>;
type Kind = 'import' | 'require';

export interface Resolved {
  readonly url: string;
  /** Undefined unless it is a `file:` URL. */
  readonly path: string | undefined;
}

const resolvers = memoize((settings) => new Resolver(JSON.parse(settings) as Settings));

export const resolverFor = ({ conditions, nodePath, hasTypeScriptLoader }: Entry): Resolver =>
  resolvers(JSON.stringify({ conditions, nodePath, hasTypeScriptLoader }));

export const resolvedFile = memoize((path): Resolved => ({ url: pathToFileURL(path).href, path }));

/** Its methods throw the errors of Node.js. */
export class Resolver {
  readonly #settings: Settings;
  /** By the importing file, and then by name. */
  readonly #required = new Map<string, Map<string, string>>();
  readonly #imported = new Map<string, Map<string, Resolved>>();
  readonly #typeScript = memoize((kind) => typeScriptResolver(this.#conditions(kind as Kind)));

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  /** `options` are those of `require.resolve`. */
  require(name: string, { filename, paths = [] }: Requirer, options?: object): string {
    const resolve = (): string => {
      const all = [...paths, ...(this.#settings.nodePath ?? [])];
      const conditions = new Set(this.#conditions('require'));
      const parent = { id: filename, filename, paths: all };
      return internals._resolveFilename(name, parent, false, { ...options, conditions });
    };
    if (!filename || options !== undefined) return resolve();
    // Packages such as app-module-path add folders.
    const key =
      `${paths.length}${paths[0]}` === usualPaths(filename) ? filename : filename + paths.join();
    return cached(this.#required, key, name, () =>
      this.#withTypeScript('require', name, filename, resolve, (path) => path),
    );
  }

  import(name: string, from: string): Resolved {
    const resolve = (): Resolved => resolveImport(name, from, this.#conditions('import'));
    return cached(this.#imported, from, name, () =>
      this.#withTypeScript('import', name, from, resolve, resolvedFile),
    );
  }

  #conditions(kind: Kind): string[] {
    return ['node', kind, 'module-sync', 'node-addons', ...(this.#settings.conditions ?? [])];
  }

  #withTypeScript<T>(
    kind: Kind,
    name: string,
    from: string,
    byNode: () => T,
    ofFile: (path: string) => T,
  ): T {
    const { hasTypeScriptLoader = false } = this.#settings;
    if (!hasTypeScriptLoader && !isTypeScript(from)) return byNode();
    const byTypeScript = (): string | undefined =>
      helperNamed(name) ?? this.#typeScript(kind).resolveFileSync(from, name).path;
    // `paths` and `baseUrl` take precedence over packages.
    const aliased = hasTypeScriptLoader && !isInPackage(from) ? byTypeScript() : undefined;
    if (aliased !== undefined && !isInPackage(aliased)) return ofFile(aliased);
    try {
      return byNode();
    } catch (error) {
      const found = byTypeScript();
      if (found === undefined) throw error;
      return ofFile(found);
    }
  }
}

const isInPackage = (path: string): boolean => path.includes('/node_modules/');

const usualPaths = memoize((file) => {
  const paths = nodeModulePaths(dirname(file));
  return `${paths.length}${paths[0]}`;
});

function cached<T>(all: Map<string, Map<string, T>>, from: string, name: string, find: () => T): T {
  let known = all.get(from);
  if (known === undefined) all.set(from, (known = new Map<string, T>()));
  let found = known.get(name);
  if (found === undefined) known.set(name, (found = find()));
  return found;
}

/** Without a flag, only a hook can pass another parent and other conditions to Node's resolver. */
function resolveImport(name: string, from: string, conditions: string[]): Resolved {
  let outcome!: { readonly url: string } | { readonly error: unknown };
  const hooks = registerHooks({
    resolve(_, context, next) {
      try {
        outcome = next(name, { ...context, parentURL: resolvedFile(from).url, conditions });
      } catch (error) {
        // `import.meta.resolve` would hide that a file is missing.
        outcome = { error };
      }
      return { url: 'node:module', shortCircuit: true };
    },
  });
  try {
    import.meta.resolve('node:module');
  } finally {
    hooks.deregister();
  }
  if ('error' in outcome) throw outcome.error;
  const { url } = outcome;
  return { url, path: url.startsWith('file:') ? fileURLToPath(url) : undefined };
}
