/** Small programs that depend on how modules are loaded. The first file of each is its entry. */
export type Files = Readonly<Record<string, string>>;

export const programs: Readonly<Record<string, Files>> = {
  'a file runs once, however it is named': {
    'main.mjs': `import a from './a.cjs'; import { createRequire } from 'node:module';
      import * as b from './b.mjs';
      const require = createRequire(import.meta.url);
      log(a === require('./a' + '.cjs'), a === (await import('./a' + '.cjs')).default);
      log(b === require('./b.mjs'), b === await import('./b.mjs'), b === await import('./b.mjs?2'));`,
    'a.cjs': `log('a');`,
    'b.mjs': `log('b'); export const b = 1;`,
  },
  'the conditions of exports and imports': {
    'main.cjs': `log(require('p'), require('p/sync').default, require('#own'));
      import('p').then((p) => log(p.default));
      try { require('p/r.js'); } catch ({ code }) { log(code); }`,
    'package.json': '\uFEFF{ "imports": { "#own": "p" } }',
    'node_modules/p/package.json': `{ "exports": {
      ".": { "module": "./none.js", "import": "./i.mjs", "require": "./r.js" },
      "./sync": { "module-sync": "./i.mjs", "default": "./r.js" } } }`,
    'node_modules/p/r.js': `module.exports = 'required';`,
    'node_modules/p/i.mjs': `export default 'imported';`,
  },
  'the members of require and module': {
    'main.js': `#!/usr/bin/env node
      const lib = require('./lib');
      log(lib, require.main === module, process.mainModule === module, this === exports, module.id);
      delete require.cache[require.resolve('./lib')];
      log(require('./lib') === lib, module.children.length, module.loaded);
      require = require('module').createRequire(__dirname + '/lib/');
      log(require('./data').a, require.resolve('./data', { paths: [__dirname + '/lib'] }));
      return;`,
    'lib/index.js': `module.exports = [require.resolve('./data'), module.parent.id, require.main.id].join();`,
    'lib/data.json': '\uFEFF{ "a": 1 }',
  },
  'hooks of CommonJS': {
    'main.cjs': `const Module = require('module');
      const [{ _resolveFilename }, { require: plain }] = [Module, Module.prototype];
      Module._resolveFilename = (name, ...rest) => _resolveFilename(name.replace('~', '.'), ...rest);
      Module.prototype.require = function (name) { log(name); return plain.call(this, name); };
      require.extensions['.txt'] = (module, file) => module._compile('module.exports = 7', file);
      module.paths.push(__dirname + '/more');
      log(require('~/a'), require('b'));`,
    'a.txt': '',
    'more/b.js': `module.exports = typeof require('os').hostname;`,
  },
  'live bindings': {
    'main.mjs': `import { n, steps, f } from './barrel.mjs'; import * as all from './barrel.mjs';
      for (const step of steps) log(step(), n, all.renamed, all.inner.n, typeof f);`,
    'barrel.mjs': `export * from './a.mjs'; export * as inner from './a.mjs';
      import { n } from './a.mjs'; export { n as renamed };`,
    'a.mjs': `{ let n; n = 9 } export let n = 0
      export function f() {}
      export const steps = [() => n++, () => n += 2, () => { [n] = [5] }, () => { ({ a: n = 6 } = {}) },
        () => { for (n of [7]); }, (n) => n = 8, () => { return++n }, () => (n) = f = 3, () => { n++
        [1].map(String) }]`,
  },
  'a cycle of ES modules': {
    'main.mjs': `import './a.mjs'; export * from './b.mjs'; import { read } from './a.mjs';
      export const first = 1, second = read(); export class Third {} log(second, read(true));`,
    'a.mjs': `import { hoisted, first, Third } from './main.mjs'; log(hoisted());
      export const read = (late) => late ? Third.name : first;`,
    'b.mjs': `log('b'); export * from './main.mjs'; export function hoisted() { return 'hoisted' }`,
  },
  'default exports and namespaces': {
    'main.mjs': `import a from './a.mjs'; import b from './b.mjs'; import c from './c.mjs'
      import * as d from './d.mjs'; import e from './e.json' with { type: 'json' };
      log(a.name, b.name, c.name, d.default, Object.keys(d).join(), d[Symbol.toStringTag], e.e);
      try { d.z = 2 } catch ({ name }) { log(name) }`,
    'a.mjs': `export default async function /* ( */ *(){}\n[1].map(String)`,
    'b.mjs': `export\r\ndefault class {}\r\n(1)`,
    'c.mjs': `/* é😀 */ export default(() => {})`,
    'd.mjs': `export const { z, y: [b] } = { z: 1, y: [] }; export { z as 'a b' }; export default (1, 2)`,
    'e.json': '{ "e": 5 }',
  },
  'the scope of an ES module': {
    'main.js': `import process from 'node:process'; const module = 1, fetch = 2;
      log(this, typeof require, typeof __dirname, (function () { return this })(), module + fetch);
      try { implicit = 1 } catch ({ name }) { log(name) }
      log(import.meta.main, import.meta.filename, import.meta.resolve('./none.js'), 'import("x")');`,
  },
  'CommonJS and ES modules import each other': {
    'main.mjs': `import a, { named } from './a.cjs'; import * as star from './star.mjs';
      import { named as again } from './star.mjs';
      log(a.default, named, star.named, again);`,
    'star.mjs': `export * from './a.cjs';`,
    'a.cjs': `exports.__esModule = true; exports.default = 1; exports.named = 2;
      log(require('./b.mjs').__esModule, require('./c.mjs'));
      try { require('./d.mjs') } catch ({ code }) { log(code) }`,
    'b.mjs': 'export default 1',
    'c.mjs': `const c = 3; export { c as 'module.exports' }`,
    'd.mjs': 'await 1',
  },
  'a top-level await delays only importers': {
    'main.mjs': `import { a } from './a.mjs'; import './b.mjs'; import './c.mjs'; log('main', a)`,
    'a.mjs': `log('a'); export const a = await new Promise((done) => setTimeout(done, 5, 1))`,
    'b.mjs': `import { a } from './a.mjs'; import './main.mjs'; for await (const b of [a]) log('b', b)`,
    'c.mjs': `log('c')`,
  },
  'failed imports': {
    'main.mjs': `for (const name of ['./throws.mjs', './throws.mjs', './name.mjs', './throws', './',
        'none', './syntax.js', './late.mjs', './late.mjs', 'node:none'])
        await import(name).catch((error) => log(error.name, error.code));`,
    'throws.mjs': `log('runs'); throw new RangeError()`,
    'late.mjs': `await 1; throw new URIError()`,
    'name.mjs': `import { none } from './never.mjs'`,
    'never.mjs': `log('never')`,
    'syntax.js': 'const = 1',
  },
  'import() in evaluated code': {
    'main.cjs': `require('./lib/load.cjs')`,
    'lib/load.cjs': `Promise.all([new Function('name', 'return import(name)')('./a.mjs'),
      eval('import("./a.mjs")'), import('./a.mjs')]).then((all) => log(new Set(all).size))`,
    'lib/a.mjs': `log('a')`,
  },
  'lines and columns in stack traces': {
    'main.mjs': `import b from './b.cjs'; import { c } from './c.mts'; export let a = 1; a = new Error();
      for (const { stack } of [a, b, c]) log(/\\w+\\.\\w+:\\d+:\\d+/.exec(stack)[0]);`,
    'b.cjs': 'module.exports = new Error()',
    'c.mts': 'type A = 1;\n\ninterface B {}\nexport const c: Error =   new Error()',
  },
};
