import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { execaNode } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { type ProgramOptions, runProgram } from '../simulated-program.fixture.ts';
import { type Files, programs } from './programs.fixture.ts';

/** Returns the entry. */
function written(files: Files): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsp loader é-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text.replaceAll(/\blog\(/g, 'console.log('));
  }
  return join(folder, Object.keys(files)[0]!);
}

const simulated = async (file: string, options?: ProgramOptions): Promise<string[]> =>
  (await runProgram(file, options)).log.map((line) => line.slice('n1: '.length));

test.each(Object.entries(programs))('as in Node.js: %s', async (_, files) => {
  const file = written(files);
  const { stdout } = await execaNode(file, {
    lines: true,
    nodeOptions: [],
    env: { FORCE_COLOR: '0' },
  });
  expect(stdout).not.toEqual([]);
  expect(await simulated(file)).toEqual(stdout);
  // The second start has compiled code, and none of the first one's state.
  expect(await simulated(file)).toEqual(stdout);
});

test('a file that has changed is compiled again', async () => {
  const file = written({ 'main.cjs': `require('./a')`, 'a.js': 'log(1)' });
  expect(await simulated(file)).toEqual(['1']);
  writeFileSync(join(file, '../a.js'), 'console.log(22)');
  expect(await simulated(file)).toEqual(['22']);
});

test('TypeScript under tsx has paths, decorators, and the variables of CommonJS', async () => {
  const file = written({
    'main.ts': `import { Kind, Shape } from '@/kinds'; import a from './a'; import b from './b.js';
      import * as c from './c';
      const named = (target: Function) => log(target.name);
      @named class Service { constructor(readonly shape: Shape) {} }
      log(Kind.Round, a, b.sep, c(), require.main === module, typeof __dirname);`,
    'tsconfig.json': `{ "compilerOptions": { "experimentalDecorators": true, // comment
      "emitDecoratorMetadata": true, "paths": { "@/*": ["./src/*"] } } }`,
    'src/kinds/index.ts': 'export enum Kind { Round = 4 }; export interface Shape {}',
    'a.js': 'exports.__esModule = true; exports.default = 1',
    'b.ts': `import { sep } from 'node:path'; module.exports = { sep }`,
    'c.ts': `import type { Shape } from '@/kinds'; export = (): Shape => 3`,
  });
  expect(await simulated(file, { entry: { hasTypeScriptLoader: true } })).toEqual([
    'Service',
    '4 1 / 3 true string',
  ]);
});

test('--conditions and NODE_PATH are those of the program', async () => {
  const file = written({
    'main.cjs': `log(require('#a'), require('b')); import('#a').then((a) => log(a.default))`,
    'package.json': '{ "imports": { "#a": { "test": "./lib/b.js", "default": "./none.js" } } }',
    'lib/b.js': 'module.exports = 1',
  });
  const entry = { conditions: ['test'], nodePath: [join(file, '../lib')] };
  expect(await simulated(file, { entry })).toEqual(['1 1', '1']);
});

test.each(['a.mjs', 'a.cjs', 'a.js', 'a.ts'])('a syntax error in %s has its line', async (name) => {
  const file = written({ 'main.mjs': `import './${name}'`, [name]: '\nconst a = ;' });
  await expect(simulated(file)).rejects.toThrow(`${name} cannot be loaded: line 2: Unexpected`);
});
