import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { parseCommand } from './command.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'dsp-command-')));
afterAll(() => rmSync(folder, { recursive: true }));

const scripts = {
  start: 'cross-env MODE=live npm run serve',
  serve: 'node -r ./first.js dist/main --port ${PORT:-80} "a b"',
  dev: 'tsx watch app.ts',
  both: 'tsc && node dist/main',
  prebuilt: 'tsc',
  built: 'node dist/main',
  loop: 'npm run loop',
  nest: 'nest start',
};
for (const name of ['dist', 'node_modules/.bin'])
  mkdirSync(join(folder, name), { recursive: true });
for (const [name, text] of Object.entries({
  'package.json': `\uFEFF${JSON.stringify({ main: 'dist/main.js', scripts })}`,
  'dist/main.js': '',
  'app.ts': '',
  'node_modules/.bin/knex': '#!/usr/bin/env node\n',
  'node_modules/.bin/shim': '#!/bin/sh\n  exec node  "$basedir/../../app.ts" "$@"\n',
  'node_modules/.bin/native': '\x7fELF',
  'a.env': 'ONE=a\r\nTWO="a # b"\r\nSET=file\r\nNODE_OPTIONS=--import=./third.js\r\n',
  'b.env': 'export ONE=b',
}))
  writeFileSync(join(folder, name), text);

const parsed = (line: string) =>
  parseCommand({ words: line.split(' '), env: { SET: 'shell' } }, folder, 'api');

test.each([
  ['node dist/main.js -r x', 'dist/main.js', ['-r', 'x'], []],
  ['node --max_old_space_size=512 --enable-source-maps -- .', 'dist/main.js', [], []],
  ['node --import ./b.js --require=./a.js dist/main', 'dist/main.js', [], ['./a.js', './b.js']],
  ['node --import tsx --loader ts-node/esm app.ts', 'app.ts', [], []],
  ['npx -y tsx app.ts a', 'app.ts', ['a'], []],
  ['npx knex migrate:latest', 'node_modules/.bin/knex', ['migrate:latest'], []],
  ['npx shim up', 'app.ts', ['up'], []],
  ['yarn dev', 'app.ts', [], []],
  ['node --run dev -- a', 'app.ts', ['a'], []],
  ['npm start', 'dist/main.js', ['--port', '80', 'a b'], ['./first.js']],
])('%s runs %s', (line, file, given, preloads) => {
  const { entry, argv } = parsed(line);
  expect([
    relative(folder, entry.file),
    argv.slice(2),
    entry.preloads?.map(({ name }) => name),
  ]).toEqual([file, given, preloads]);
});

test('a later env file overrides an earlier one, but not a variable that is set', () => {
  const { env, entry } = parsed(
    'node --env-file=a.env --env-file b.env --env-file-if-exists=c.env .',
  );
  expect(env).toMatchObject({ ONE: 'b', TWO: 'a # b', SET: 'shell' });
  expect(entry.preloads).toMatchObject([{ name: './third.js' }]);
  expect(parsed('npm start').env).toMatchObject({ MODE: 'live' });
});

test.each([
  ['node --permission .', '--permission, an option of Node.js that is not simulated'],
  ['node --unhandled-rejections=warn .', '--unhandled-rejections=warn'],
  ['node --loader ./own.js .', '--loader=./own.js'],
  ['node --env-file=none .', 'has no file none for --env-file'],
  ['node missing.js', 'api has no program: node missing.js'],
  ['npm run both', 'which needs a shell: tsc && node dist/main'],
  ['npm run built', 'runs the script "prebuilt" first'],
  ['npm run none', 'which package.json does not have'],
  ['npm run loop', 'is started by npm'],
  ['npx native', 'is started by native'],
  ['npm run nest', 'is started by nest'],
])('%s is refused', (line, words) => {
  expect(() => parsed(line)).toThrow(words);
});
