/** The bundler's plugins that decide where the modules of a program come from. */
import { builtinModules } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'rolldown';
import { inRunningCopy, isDspFile } from '../../core/host/origin.ts';
import type { Entry } from './program-entry.ts';

export const entryId = '\0dsp:program';
const builtinPrefix = '\0dsp:node:';
const requireId = '\0dsp:require';

/** The first module: it runs the program and returns its exports. */
export const program = ({ file, preloads = [], cwd = dirname(file) }: Entry): Plugin => ({
  name: 'program',
  resolveId: { filter: { id: /^\0dsp:program$/ }, handler: (id) => id },
  load: {
    filter: { id: /^\0dsp:program$/ },
    async handler() {
      const imports = preloads.map(async (name) => {
        const path = name.startsWith('file:') ? fileURLToPath(name) : name;
        const found = await this.resolve(path, join(cwd, 'package.json'));
        if (found === null || found.id.startsWith(missingPrefix))
          throw new Error(`its preload ${name} is not found`);
        return `import ${JSON.stringify(found.id)};`;
      });
      const first = `import * as program from ${JSON.stringify(file)};`;
      return [...(await Promise.all(imports)), first, '$dsp.done(program);'].join('\n');
    },
  },
});

const replacedPrefix = '\0dsp:replaced:';

/** `thread-stream`, native add-ons, and the packages that search for them on the disk. */
export const replacedPackages: Plugin = {
  name: 'replaced-packages',
  resolveId: {
    filter: { id: /^(thread-stream|bindings|node-gyp-build(-optional-packages)?)$|\.node$/ },
    async handler(id, importer = '') {
      if (id === 'thread-stream') return replacedPrefix + id;
      const found = id.endsWith('.node') ? (await this.resolve(id, importer))?.id : id;
      // `./index.node` may also stand for `index.node.js`.
      if (found === undefined || (found !== id && !found.endsWith('.node'))) return undefined;
      return `${replacedPrefix}${id.endsWith('.node') ? 'add-on' : 'loader'}:${importer}:js`;
    },
  },
  load: {
    filter: { id: /^\0dsp:replaced:/ },
    handler(id) {
      const [, kind, importer] = /^([\w-]+)(?::(.*):js)?$/.exec(id.slice(replacedPrefix.length))!;
      const refuse = `$dsp.nativeAddOn(${JSON.stringify(importer)})`;
      const value = { 'add-on': refuse, loader: `() => ${refuse}` }[kind!] ?? '$dsp.threadStream()';
      return { code: `module.exports = ${value};`, moduleType: 'js' };
    },
  },
};

const builtins = builtinModules.filter((name) => !name.startsWith('_')).join('|');

export const modulesOfNode: Plugin = {
  name: 'modules-of-node',
  resolveId: {
    filter: {
      id: new RegExp(`^(node:)?(${builtins.replaceAll('/', '\\/')})$|^node:|^\0dsp:require$`),
    },
    handler(id, importer) {
      // The bundler's own code makes `require` with it, before anything else can run.
      if (importer?.includes('rolldown/runtime') === true) return requireId;
      return builtinPrefix + id.replace(/^node:/, '');
    },
  },
  load: {
    filter: { id: /^\0dsp:(node:|require$)/ },
    handler: (id) =>
      id === requireId
        ? 'export const createRequire = () => $dsp.require;'
        : {
            code: `module.exports = $dsp.module(${JSON.stringify(id.slice(builtinPrefix.length))});`,
            moduleType: 'js',
          },
  },
};

const missingPrefix = '\0dsp:missing:';

/**
 * A package that is not installed fails when it is loaded, as in Node.js: programs often try
 * optional ones.
 */
export const missing: Plugin = {
  name: 'missing',
  resolveId: {
    order: 'post',
    filter: { id: /^[^\0]/ },
    async handler(id, importer, options) {
      const resolved = await this.resolve(id, importer, { ...options, skipSelf: true });
      return resolved === null || resolved.external !== false ? missingPrefix + id : resolved;
    },
  },
  load: {
    filter: { id: /^\0dsp:missing:/ },
    handler: (id) => ({
      code: `module.exports = $dsp.require(${JSON.stringify(id.slice(missingPrefix.length))});`,
      moduleType: 'js',
    }),
  },
};

const sharedPrefix = '\0dsp:shared:';

/**
 * dsp's own modules are not bundled, so that the program and dsp have the same classes. `entry` is
 * always bundled: the mail sink is a program of dsp.
 */
export const sharedWithDsp = (found: Set<string>, entry: string): Plugin => ({
  name: 'shared-with-dsp',
  resolveId: {
    order: 'pre',
    filter: { id: /^(\.|\/|dsp-harness)/ },
    async handler(id, importer, options) {
      const resolved = await this.resolve(id, importer, { ...options, skipSelf: true });
      if (resolved === null || !(id === 'dsp-harness' || isDspFile(resolved.id))) return resolved;
      if (id === entry) return resolved;
      const path = inRunningCopy(resolved.id);
      found.add(path);
      return sharedPrefix + path;
    },
  },
  load: {
    filter: { id: /^\0dsp:shared:/ },
    handler: (id) => ({
      code: `module.exports = $dsp.shared[${JSON.stringify(id.slice(sharedPrefix.length))}];`,
      moduleType: 'js',
    }),
  },
});
