import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { hasProgram } from '../../../../../test/support/needs.ts';
import type { ObservedStart, ProgramRun } from '../../../../core/model/observed-start.ts';
import { DraftRedactor } from '../../../../redaction/drafts/draft-redactor.ts';
import { Origins } from '../../../../redaction/drafts/origins.ts';
import { logOf, sampleTrace } from '../../../../runtimes/observation/trace.fixture.ts';
import { commandText } from './command-text.ts';
import { References } from './references.ts';

const home = realpathSync(mkdtempSync(join(tmpdir(), 'dsp-home-')));
const folder = join(home, 'kv');
const files = {
  '.token': 'Home0Made0Up\n',
  '.pyenv/version': '3.15\n',
  'tools/kv': '',
  'kv/.gitignore': 'local.*\nnode_modules\n',
  'kv/up.sh': 'kv --mode fast --key $COLOUR ${app}_REGION tools shared-4-all',
  'kv/local.env': "export WORD='made up'\nMODE=fast\n",
  'kv/.env': 'ADMIN_PASSWORD=shared-4-all\nUSER_PASSWORD=only-4-me\n',
  'kv/node_modules/tool/index.js': '',
};
for (const [path, text] of Object.entries(files)) {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
}
beforeEach(() => void vi.stubEnv('HOME', home));
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => rmSync(home, { recursive: true }));

const template = logOf([sampleTrace]).runs[0]!;

/** For a script that has read these files, besides its own text. */
function contextOf(read: readonly string[], shell: Record<string, string> = {}) {
  for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
  const start: ObservedStart = {
    folder,
    root: '',
    command: ['./up.sh'],
    environment: new Map(Object.entries({ PATH: '/bin', ...shell })),
    originals: new Set(['kv/up.sh', ...read].map((path) => join(home, path))),
    runs: [],
    servers: [],
    unfinished: new Set(),
    archive: () => undefined,
  };
  const origins = new Origins(start);
  return { start, origins, references: new References(start, origins) };
}

describe.runIf(hasProgram('git', 'git'))('the origin of a value', () => {
  test('ignored files, the home folder and named variables are private sources', () => {
    const read = ['.token', '.pyenv/version', 'kv/local.env', 'kv/node_modules/tool/index.js'];
    const shell = { COLOUR: 'purple', KV_REGION: 'north', UNNAMED: 'south' };
    expect(contextOf(read, shell).origins.sources).toEqual([
      join(home, '.token'),
      join(folder, 'local.env'),
      '$COLOUR',
      '$KV_REGION',
    ]);
  });

  test('an unchanged value is read from its source again, unless the script has it too', () => {
    const { references } = contextOf(['.token', 'kv/local.env'], { COLOUR: 'purple' });
    expect(references.word('fast:Home0Made0Up:made up:purple')).toBe(
      '"fast:$SECRET_TOKEN:$WORD:$COLOUR"',
    );
    expect(Object.fromEntries(references.secrets)).toEqual({
      SECRET_TOKEN: { file: '~/.token' },
      WORD: { file: './local.env', variable: 'WORD' },
      COLOUR: { variable: 'COLOUR' },
    });
    expect(references.template(`key purple ${folder}/tools\n`)).toEqual({
      text: 'key {{dsp:COLOUR}} {{dsp:PROJECT_FOLDER}}/tools\n',
      isPublic: true,
    });
  });

  test('a generated key is public only if the script has no private source', () => {
    const [key, data] = ['--key=9f86d081884c7d65', Buffer.from([0, 1, 2])];
    const [open, closed] = [contextOf([]), contextOf(['.token'])];
    expect(open.references.word(key)).toBe(key);
    expect(open.origins.isPublicData(data)).toBe(true);
    expect(closed.references.word(key)).toBe('"--key=$SECRET_VALUE_1"');
    expect(closed.references.template(key).isPublic).toBe(false);
    expect(closed.origins.isPublicData(data)).toBe(false);
    expect(closed.origins.masked(`cannot use ${key}`)).toBe('cannot use --key=[secret]');
  });

  test('a password of .env that the project commits too is no secret', () => {
    expect(new DraftRedactor(folder).redact('shared-4-all only-4-me', '?')).toBe('shared-4-all ?');
  });

  test('the shell gives a word its value back', () => {
    const { references } = contextOf([], { COLOUR: 'purple-$1' });
    const text = `purple-$1fast "$COLOUR" \\ ${home}/tools`;
    const { stdout } = spawnSync('sh', ['-c', `printf %s ${references.word(text)}`]);
    expect(String(stdout)).toBe(text);
  });

  test.each([
    [`${home}/.pyenv/shims/python3 kv`, {}, 'python3 kv'],
    [
      `${home}/.pyenv/versions/3.15/bin/python3 kv`,
      { PYENV_VERSION: '3.15', PYENV_DIR: folder, LIB: `${home}/.pyenv/lib:tools` },
      'LIB=tools python3 kv',
    ],
    [`/bin/sh ${home}/.nvm/versions/node/v26/bin/tool kv`, {}, 'tool kv'],
    ['/opt/env/versions/3/bin/ruby kv', { PATH: '/opt/env/shims:/bin' }, 'ruby kv'],
    ['/opt/env/versions/3/bin/ruby kv', {}, '/opt/env/versions/3/bin/ruby kv'],
    [`${home}/tools/kv /srv${home}`, { NVM_SIZE: '1' }, `NVM_SIZE=1 "$HOME/tools/kv" /srv${home}`],
  ])('the command %# holds on another machine', (line, variables, expected) => {
    const words = line.split(' ');
    const environment = new Map(Object.entries(variables));
    const run: ProgramRun = { ...template, program: words[0]!, words, environment, folder };
    expect(commandText(run, new Map(), contextOf([]))).toBe(expected);
  });
});
