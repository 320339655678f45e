/**
 * A plugin of the package's build that takes Node's modules from `process.getBuiltinModule`. An
 * `import` evaluates all their lazy exports, such as Web Crypto and the streams of `fs`, which adds
 * half the time that Node itself takes to start.
 */
import type { Plugin } from 'rolldown';

export const lazyBuiltIns = (): Plugin => ({
  name: 'lazy-built-ins',
  // Every line stays where it is, and so does the source map.
  renderChunk: (code) => ({ code: withoutBuiltInImports(code), map: null }),
});

/** The forms in which the bundler writes an import: a default or a namespace, names, or both. */
const builtInImport = /^import (?:(?:\* as )?([\w$]+),? )?(\{[^}]*\} )?from ("node:[\w/]+");$/gm;

export const withoutBuiltInImports = (code: string): string =>
  code.replaceAll(
    builtInImport,
    (_, whole: string | undefined, names: string | undefined, specifier: string) =>
      [whole, names?.replaceAll(' as ', ': ').trim()]
        .filter((target) => target !== undefined)
        .map((target) => `const ${target} = globalThis.process.getBuiltinModule(${specifier});`)
        .join(' '),
  );
