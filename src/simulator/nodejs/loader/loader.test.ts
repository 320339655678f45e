import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { runSource } from '../simulated-program.fixture.ts';

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-require-'));
  const write = (name: string, text: string): void => writeFileSync(join(folder, name), text);
  write('first.cjs', "exports.second = require('./second.cjs'); exports.date = new Date();");
  write('second.cjs', "exports.first = require('./first.cjs'); exports.os = require('os');");
  write('package.json', '{}');
  write('loader.js', 'module.exports = (name) => import(name);');
  write('some.json', '{ "a": 1 }');
  write('module.mjs', 'export const a = 1;');
  write('addon.node', '');
  write(
    'plugin.mjs',
    `import { hostname } from 'node:os';
    export default { name: hostname(), year: new Date().getFullYear(), import: (a) => a };`,
  );
});
afterAll(() => rmSync(folder, { recursive: true }));

const run = (source: string) =>
  runSource(`
    import { createRequire } from 'node:module';
    const require = createRequire(${JSON.stringify(`${folder}/any.js`)});
    ${source}; process.exit();`);

describe('require of a name that is computed', () => {
  test('loads files once, also in a cycle, with the simulated modules and globals', async () => {
    const { log } = await run(`
      const first = require('./first' + '.cjs');
      console.log(first.second.first === first, first === require('./first.cjs'));
      console.log(first.date.getFullYear(), first.second.os.hostname(), require('./some.json').a);`);
    expect(log).toEqual(['n1: true true', 'n1: 2000 n1 1']);
  });

  test('gives such a file the simulated import(), as a migration tool needs', async () => {
    const { log } = await run(`
      const { default: plugin } = await require('./loader' + '.js')('./plugin.mjs');
      console.log(plugin.name, plugin.year, Object.keys(require.extensions).join());`);
    expect(log).toEqual(['n1: n1 2000 .js,.json,.node']);
  });

  test('throws what Node.js does for a package that is not installed', async () => {
    const { log } = await run(
      "try { require('not-installed'); } catch ({ code }) { console.log(code); }",
    );
    expect(log).toEqual(['n1: MODULE_NOT_FOUND']);
  });

  test('of a native add-on ends the run, unless the program can do without it', async () => {
    const caught = await run("try { require('./addon.node'); } catch { console.log('without'); }");
    expect(caught).toMatchObject({ log: ['n1: without'], refused: [] });
    const uncaught = await run("require('./addon.node')");
    expect(uncaught.refused).toEqual([expect.stringMatching(/^the native add-on .*addon\.node/)]);
  });
});

describe('import() of a name that is computed', () => {
  test('loads ES modules once, with the simulated modules and globals', async () => {
    const { log } = await run(`
      const name = require.resolve('./plugin.mjs');
      const [one, two] = await [await import(name), await import('file://' + name)];
      console.log(one === two, one.default.name, one.default.year, one.default.import(1));
      console.log((await import('node:' + 'os')).hostname());`);
    expect(log).toEqual(['n1: true n1 2000 1', 'n1: n1']);
  });

  test('rejects for a package that is not installed', async () => {
    const { log } = await run(
      "await import('not-' + 'installed').catch(({ code }) => console.log(code));",
    );
    expect(log).toEqual(['n1: ERR_MODULE_NOT_FOUND']);
  });
});
