/**
 * Resolves module names to files with Node's own resolvers, and caches the results. TypeScript
 * files fall back to a resolver that follows the rules of `tsx`.
 */
import Module, { registerHooks } from 'node:module';
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { memoize } from '../../../core/data/memoize.ts';
import type { ProgramEntry } from '../program-entry.ts';
import { helperNamed, isTypeScript, typeScriptResolver } from './oxc.ts';

/** The part of a CommonJS module that resolution depends on. */
export interface Requirer {
  readonly filename?: string | null;
  readonly paths?: readonly string[];
}

/** These functions are undocumented, but stable, because many npm packages depend on them. */
const internals = Module as unknown as {
  _nodeModulePaths(folder: string): string[];
  _resolveFilename(name: string, parent: object, isMain: boolean, options: object): string;
};

export const nodeModulePaths: (folder: string) => readonly string[] = memoize((folder) =>
  internals._nodeModulePaths(folder),
);

type Settings = Pick<ProgramEntry, 'conditions' | 'nodePath' | 'hasTypeScriptLoader'>;
type Kind = 'import' | 'require';

export interface Resolved {
  readonly url: string;
  /** Undefined unless it is a `file:` URL. */
  readonly path: string | undefined;
}

/** One resolver, with its caches, for each combination of settings. */
const resolvers = memoize((settings) => new Resolver(JSON.parse(settings) as Settings));

export const resolverFor = ({
  conditions,
  nodePath,
  hasTypeScriptLoader,
}: ProgramEntry): Resolver =>
  resolvers(JSON.stringify({ conditions, nodePath, hasTypeScriptLoader }));

export const resolvedFile = memoize((path): Resolved => ({ url: pathToFileURL(path).href, path }));

/** Its methods throw the same errors as Node.js. */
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
    // Packages such as app-module-path add search folders, which then belong in the cache key.
    const key =
      `${paths.length}${paths[0]}` === defaultPathsKey(filename)
        ? filename
        : filename + paths.join();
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

  /**
   * Resolves with Node's resolver (`byNode`). If TypeScript is involved, the TypeScript resolver is
   * asked first for the project's aliases, and again when Node.js fails. `ofFile` converts a path
   * from it to the result type.
   */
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
    // With a loader such as `tsx`, `paths` and `baseUrl` of tsconfig.json win over packages.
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

/** A cheap fingerprint of a file's default search folders. */
const defaultPathsKey = memoize((file) => {
  const paths = nodeModulePaths(dirname(file));
  return `${paths.length}${paths[0]}`;
});

function cached<T>(
  cache: Map<string, Map<string, T>>,
  from: string,
  name: string,
  find: () => T,
): T {
  let byName = cache.get(from);
  if (byName === undefined) cache.set(from, (byName = new Map<string, T>()));
  let found = byName.get(name);
  if (found === undefined) byName.set(name, (found = find()));
  return found;
}

/**
 * Resolves an import with Node's own resolver. Without a command-line flag, only a hook can pass it
 * a parent and conditions. So this registers a hook, triggers it with a dummy resolution, and
 * resolves `name` inside it.
 */
function resolveImport(name: string, from: string, conditions: string[]): Resolved {
  let outcome!: { readonly url: string } | { readonly error: unknown };
  const hooks = registerHooks({
    resolve(_, context, next) {
      try {
        outcome = next(name, { ...context, parentURL: resolvedFile(from).url, conditions });
      } catch (error) {
        // Saved instead of thrown, because `import.meta.resolve` would hide that a file is missing.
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
