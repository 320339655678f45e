/** The bundler's plugin for what a file can know of its own place. */
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'rolldown';

/** Declarations stay on the first line, so that all lines keep their numbers. */
export const places = (entry: string): Plugin => ({
  name: 'places',
  transform: {
    filter: { code: /\bimport\(|\bimport\.meta\b|\b__dirname\b|\b__filename\b|\brequire\.main\b/ },
    handler(code, id) {
      if (id.startsWith('\0')) return undefined;
      const isEntry = id === entry;
      const [filename, folder] = [id, dirname(id)];
      const meta = { url: pathToFileURL(id).href, filename, dirname: folder, main: isEntry };
      const values = { __dirname: folder, __filename: filename, $importMeta: meta };
      const changed = code
        .replace(/^#!.*/, '')
        .replace(computedImport, '$dsp.import($importMeta, ')
        .replace(/\brequire\.main\b/g, isEntry ? 'module' : 'undefined');
      const declared = Object.entries(values)
        .filter(([name]) => uses(changed, name) && !declares(changed, name))
        .map(([name, value]) => `var ${name} = ${JSON.stringify(value)};`);
      return { code: declared.join('') + changed, map: null };
    },
  },
});

const literal = String.raw`(?:/\*.*?\*/\s*)?(?:'[^']*'|"[^"]*"|\x60[^\x60$]*\x60)`;

/**
 * `import(name)` of what is not a literal, which the bundler leaves as it is. What stands before it
 * tells it from a method called `import`. The replacement also does no harm in texts and comments.
 */
const computedImport = new RegExp(
  String.raw`(?<=(?:\b(?:await|return)|=>|[=(:?&|[])\s*)\bimport\((?!\s*${literal}\s*[,)])`,
  'g',
);

/** `import.meta` becomes `$importMeta` when the file is bundled. */
const uses = (code: string, name: string): boolean =>
  code.includes(name) || (name === '$importMeta' && code.includes('import.meta'));

/** ES modules often declare `__dirname` themselves. */
const declares = (code: string, name: string): boolean =>
  new RegExp(`\\b(const|let|var)\\s+${name.replace('$', '\\$')}\\b`).test(code);
