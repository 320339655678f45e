/**
 * The libraries that the package's build includes (ADR 1). Most processes of dsp need oclif, execa
 * and zod, whose hundreds of files load slowly. Each of the small ones would add 3 to 20 ms.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import type { Plugin } from 'rolldown';

const included = new Set([
  '@exodus/bytes/encoding-lite.js',
  '@oclif/core',
  '@oclif/plugin-help',
  'dns-packet',
  'execa',
  'leven',
  'lru-cache',
  'strip-json-comments',
  'which',
  'zod',
]);
/** oclif loads these only to compile a plugin's TypeScript, or under Yarn's Plug'n'Play. */
const excluded = new Set(['typescript', 'pnpapi']);

const isInLibrary = (file: string): boolean => file.includes('/node_modules/');

/** Bundles the included libraries with their dependencies, and writes their licences. */
export const libraries = (): Plugin => ({
  name: 'libraries',
  resolveId: {
    filter: { id: /^[^./\0]/ },
    handler(name, importer) {
      if (isBuiltin(name)) return { id: name.replace(/^(node:)?/, 'node:'), external: true };
      if (importer === undefined) return undefined;
      const isIncluded = isInLibrary(importer) ? !excluded.has(name) : included.has(name);
      return isIncluded ? undefined : { id: name, external: true };
    },
  },
  generateBundle(_, bundle) {
    const files = Object.values(bundle).flatMap((each) =>
      each.type === 'chunk' ? each.moduleIds : [],
    );
    const folders = new Set(files.filter(isInLibrary).map(packageFolderOf));
    const source = [...new Set([...folders].map(noticeOf))].toSorted().join('\n\n');
    this.emitFile({ type: 'asset', fileName: 'THIRD-PARTY-NOTICES.txt', source });
  },
});

const packageFolderOf = (file: string): string =>
  /^.*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(file)![0];

function noticeOf(folder: string): string {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const { name, version, license } = JSON.parse(read('package.json')) as Record<string, string>;
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  return [`=== ${name} ${version} (${license}) ===`, ...files.map(read)].join('\n\n');
}
