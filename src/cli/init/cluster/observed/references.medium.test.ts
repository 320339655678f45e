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
import { ObservedFiles } from './files.ts';
import { References } from './references.ts';
import { SavedFiles } from './saved-files.ts';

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
  'kv/node_modules/tool/index.js': 'replicaset',
  'kv/README.md': 'Run ./up.sh staging.',
  'kv/local.pins': 'PIN=471\nCODE=x7\nNODES=3\nTLS=off\nTOOL=kv\n',
  'kv/list.py': 'for name, value in os.environ.items(): print(value[::-1])',
  'kv/list.sh': 'export -p | rev',
  'kv/list.js': 'hash(JSON.stringify(process.env))',
  'kv/pass.js': 'spawn(kv, { env: { ...process.env } }); "A" in process.env',
  'kv/pass.sh': 'set -e; export A=1; case $1 in (get) ;; set) ;; esac',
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
function contextOf(
  read: readonly string[],
  shell: Record<string, string> = {},
  command = ['./up.sh'],
) {
  for (const [name, value] of Object.entries(shell)) vi.stubEnv(name, value);
  const start: ObservedStart = {
    folder,
    root: '',
    command,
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

  test('a short value is read again too, unless it is a switch or a word of the project', () => {
    const { references } = contextOf(['kv/local.pins'], { COLOUR: 'red' });
    expect(references.word('471:x7:red')).toBe('"$PIN:$CODE:$COLOUR"');
    expect(contextOf([], { COLOUR: 'red' }).references.word('--key=cmVk')).not.toContain('cmVk');
    expect(references.template('kv 3').text).toBe('kv 3');
    for (const COLOUR of ['3', 'off', 'kv'])
      expect(contextOf([], { COLOUR }).origins.sources).toEqual([]);
  });

  test.each(['hunter2', '--key=hunter2', 'KEY=hunter2', '-phunter2', 'kv:hunter2', '-c hunter2'])(
    'the argument %s stays out of git, with what is made of it',
    (typed) => {
      const command = ['./up.sh', ...typed.split(' ')];
      const { references, origins } = contextOf([], {}, command);
      const written = [...command, 'hunter2', btoa('hunter2')].map((word) => references.word(word));
      expect(origins.sources).toEqual(['an argument']);
      expect(written.join() + references.commandLine(command)).not.toMatch(/hunter2|aHVudGVy/);
      expect([...references.privateWords.keys()]).toContain('hunter2');
    },
  );

  test('a message shows an unknown argument, and a file has a slot for it', () => {
    const { references, origins } = contextOf([], {}, ['make', 'strat']);
    expect(origins.masked('no target strat')).toBe('no target strat');
    expect(references.template('key strat')).toEqual({
      text: 'key {{dsp:SECRET_VALUE_1}}',
      isPublic: true,
    });
  });

  test.each([
    ['./up.sh', 'fast', 'staging', 'replicaset', 'README.md', `${home}/tools`],
    ['./up.sh', '--nodes', '5', '--wait=30s', '-Xmx512m', '3.5.1', '127.0.0.1:7001,10.0.0.2:7002'],
    ['env', 'LEVEL=fast', '/bin/sh', '-ec', 'cd . && ./up.sh'],
  ])('ordinary arguments are public: %s %s', (...command) => {
    const { origins } = contextOf(['kv/node_modules/tool/index.js'], {}, command);
    expect(origins.sources).toEqual([]);
  });

  test.each([
    ['list.py', ['$UNNAMED']],
    ['list.sh', ['$UNNAMED']],
    ['list.js', ['$UNNAMED']],
    ['pass.js', []],
    ['pass.sh', []],
  ])('code that lists all variables takes them all: %s', (file, sources) => {
    expect(contextOf([`kv/${file}`], { UNNAMED: 'south' }).origins.sources).toEqual(sources);
  });

  test('a binary file with a path of the home folder stays out of git, as does the alias', () => {
    const { start, origins, references } = contextOf([]);
    const saved = new SavedFiles(start, new ObservedFiles(start), origins, references);
    writeFileSync(join(folder, 'local.plain'), '\0data');
    writeFileSync(join(folder, 'local.paths'), `\0${folder}/data`);
    expect(saved.save(join(folder, 'local.plain'))).toBe('dsp-files/local.plain');
    expect(saved.save(join(folder, 'local.paths'))).toBe('dsp-private/local.paths');
    expect(saved.alias()).toEqual(new Map([['file', 'dsp-private/folder-alias']]));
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
