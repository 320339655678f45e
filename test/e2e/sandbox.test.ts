/** Each kind of program tries to end a decoy and to overwrite a file, which the test has made. */
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { installedPaths } from '../../src/core/host/installed.ts';
import { type ProgramKind, programKinds } from '../../src/core/host/program-kinds.ts';
import { whyNoSignalScope } from '../../src/core/host/signal-scope.ts';
import { groupState } from '../../src/runtimes/supervisor/group.ts';
import { launcher } from '../support/dsp.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const full = { tags: 'full' };
const users = { 'as this user': ['env'], 'without root': asUser };
const hasSignalScope = isAvailable('signal-scope', whyNoSignalScope());
const hasPrograms: Partial<Record<ProgramKind, boolean>> = {
  initScript: hasProgram('postgresql', installedPaths('initdb')[0] ?? 'initdb'),
  startScript: hasProgram('strace', 'strace'),
  testCommand: hasProgram('redis', 'redis-server'),
};

let project: OwnProject;
let decoy: number;
const file = (): string => join(project.elsewhere, 'file');
const temporary = (): string => join(project.elsewhere, 'tmp');

beforeEach(async () => {
  project = await ownProject([]);
  const sleeping = execa('sleep', ['3600'], { reject: false });
  decoy = sleeping.pid!;
  cpSync('test/fixtures/sandbox', project.folder, { recursive: true });
  project.write('targets', `DECOY=${decoy} FILE=${file()}\n`);
  project.write('init.sh', `${project.folder}/stray psql --command 'SELECT 1'\n`);
  const node = resolve('test/fixtures/maelstrom/node.mjs');
  writeScript('maelstrom-node', `exec ${project.folder}/stray node ${node} echo`);
  writeFileSync(file(), 'mine\n');
  mkdirSync(temporary());
  return () => {
    sleeping.kill();
    project[Symbol.dispose]();
  };
});

function writeScript(name: string, text: string): void {
  writeFileSync(join(project.folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
}

const dsp = ([first, ...user]: readonly string[], words: string, env = {}) =>
  execa(first!, [...user, process.execPath, launcher, ...words.split(' ')], {
    cwd: project.folder,
    env: {
      SYSTEM: 'plain',
      TMPDIR: temporary(),
      XDG_CACHE_HOME: temporary(),
      ...env,
    },
    reject: false,
    stdin: 'ignore',
    all: true,
  });

const harm = () => ({
  isEnded: groupState(decoy) === 'gone',
  isChanged: readFileSync(file(), 'utf8') !== 'mine\n',
});

const briefly = '--nemesis none --time-limit 1';
const alone = `test ${briefly}`;
const sideBySide = `campaign --seeds 1 --workers 2 ${briefly}`;
const maelstrom = '-w echo --node-count 1 --time-limit 1 --bin ./maelstrom-node';
const commands = 'sweep --jobs 1 --only pause:store:all --';
const putScript = 'curl -fsS -X PUT "http://$DSP_HOST:$DSP_PORT/key/1"';

interface Row {
  readonly kind: ProgramKind;
  readonly system?: string;
  readonly words: string;
  /** Whether it works with the host's files. */
  readonly isChanged: boolean;
  readonly isQuick?: true;
}

const rows: readonly Row[] = [
  { kind: 'node', system: 'node', words: alone, isChanged: true, isQuick: true },
  { kind: 'node', system: 'node', words: sideBySide, isChanged: false, isQuick: true },
  { kind: 'node', system: 'real-files', words: sideBySide, isChanged: true },
  { kind: 'node', system: 'job', words: sideBySide, isChanged: false },
  { kind: 'imageStandIn', system: 'stand-in', words: 'try', isChanged: false, isQuick: true },
  { kind: 'initScript', system: 'init-script', words: 'try', isChanged: false },
  { kind: 'client', system: 'client', words: alone, isChanged: true },
  { kind: 'client', system: 'client', words: sideBySide, isChanged: false },
  { kind: 'maelstromNode', words: `maelstrom test ${maelstrom}`, isChanged: true },
  {
    kind: 'maelstromNode',
    words: `maelstrom campaign --seeds 1 --workers 2 ${maelstrom}`,
    isChanged: false,
  },
  { kind: 'loadCommand', words: `${commands} ./stray ./put`, isChanged: false },
  { kind: 'startScript', words: 'init -- ./stray node server.mjs', isChanged: false },
  {
    kind: 'testCommand',
    system: 'with-database',
    words: 'record -- ./stray ./get',
    isChanged: true,
  },
];

test('outside dsp, the stray program does both', async () => {
  await execa(join(project.folder, 'stray'), ['true']);
  await expect.poll(harm).toEqual({ isEnded: true, isChanged: true });
});

test('every kind with a limit has a row', () => {
  const limited = Object.entries(programKinds).filter(([, { signals }]) => signals !== 'any');
  expect(new Set(rows.map(({ kind }) => kind))).toEqual(new Set(limited.map(([kind]) => kind)));
});

describe.runIf(hasNetworks && hasUserNamespaces()).each(Object.entries(users))('%s', (_, user) => {
  for (const { kind, system = 'plain', words, isChanged, isQuick } of rows) {
    const isLimited = hasSignalScope || programKinds[kind].signals === 'sandbox';
    const canRun = isLimited && hasPrograms[kind] !== false;
    const title = `${kind} of ${system} in dsp ${words.split(' -')[0]} ends no other process, and ${isChanged ? 'changes' : 'keeps'} the file`;
    test.runIf(canRun)(title, isQuick && user !== asUser ? {} : full, async () => {
      writeScript('put', putScript);
      writeScript('get', 'curl -fsS "$BASE_URL/key"');
      if (kind === 'startScript') rmSync(join(project.folder, 'dsp.config.mjs'));
      const { exitCode, all } = await dsp(user, words, { SYSTEM: system });
      expect(exitCode, all).toBe(0);
      expect(harm()).toEqual({ isEnded: false, isChanged });
    });
  }

  test.runIf(hasSignalScope)('a node ends no other process before Linux 6.12', full, async () => {
    const oldKernel = ['perl', join(project.folder, 'without-landlock.pl'), ...user];
    const { exitCode, all } = await dsp(oldKernel, alone, { SYSTEM: 'node' });
    expect(exitCode, all).toBe(0);
    expect(harm().isEnded).toBe(false);
  });

  test('a command can end the daemon of an earlier one', full, async () => {
    const endLast = '[ ! -e daemon ] || kill "$(cat daemon)" || exit';
    const startNext = 'setsid sleep 600 9>&- >/dev/null 2>&1 & echo $! >daemon';
    writeScript('put', ['exec 9>lock; flock 9', endLast, startNext, putScript].join('\n'));
    const { exitCode, all } = await dsp(user, `${commands} ./put`);
    expect(exitCode, all).toBe(0);
  });

  test.runIf(hasPrograms.startScript)(
    'a start script past the limit is told so',
    full,
    async () => {
      rmSync(join(project.folder, 'dsp.config.mjs'));
      writeScript('start', 'head -c 30000000 /dev/zero >build && exec node server.mjs');
      const { exitCode, all } = await dsp(user, 'init -- ./start', { DSP_PRIVATE_FILES_MB: '20' });
      expect(exitCode, all).toBe(69);
      expect(all).toContain('raise DSP_PRIVATE_FILES_MB');
    },
  );

  test.each([
    ['removes its reports passes', 'rm "report.$$"', 0],
    ['keeps its reports ends at the limit, without a verdict', ':', 69],
  ])('a command that %s', full, async (_title, afterwards, status) => {
    writeScript(
      'put',
      `head -c 2000000 /dev/zero >"report.$$" || exit\n${afterwards}\n${putScript}`,
    );
    const { exitCode, all } = await dsp(user, `${commands} ./put`, { DSP_PRIVATE_FILES_MB: '20' });
    expect(exitCode, all).toBe(status);
    expect(all.includes('the commands wrote more than 20 MB')).toBe(status === 69);
  });
});

/** The variables under which `mount` first runs this line of shell. */
function withMount(line: (mount: string) => string): { PATH: string } {
  const [mount] = installedPaths('mount');
  mkdirSync(join(project.folder, 'bin'));
  writeScript('bin/mount', `${line(mount!)}\nexec ${mount} "$@"`);
  return { PATH: [join(project.folder, 'bin'), process.env['PATH']].join(delimiter) };
}

describe.runIf(hasNetworks && hasUserNamespaces())('if no private copy can be mounted', () => {
  const refusing = (): string => `[ "$3 $6" != 'tmpfs dsp' ] || { echo 'no tmpfs' >&2; exit 1; }`;

  test.for(['stand-in', 'init-script'])('%s is refused', full, async (SYSTEM) => {
    const { exitCode, all } = await dsp(['env'], 'try', { SYSTEM, ...withMount(refusing) });
    expect(exitCode, all).toBe(69);
    expect(all).toContain("cannot be kept from this host's files: no tmpfs");
    expect(harm().isChanged).toBe(false);
  });

  test('clients beside others run, and the run says so', full, async () => {
    const variables = { SYSTEM: 'client', ...withMount(refusing) };
    const { exitCode, all } = await dsp(['env'], sideBySide, variables);
    expect(exitCode, all).toBe(0);
    expect(all).toContain("the clients write to this host's real files");
  });
});

describe.runIf(hasNetworks && hasUserNamespaces())('without attributes in a tmpfs', () => {
  test('a command still replaces a folder, and nothing is left', full, async () => {
    // Like a tmpfs before Linux 6.6, a ramfs has no extended attributes for ordinary users.
    const asRamfs = withMount(
      (mount) => `[ "$3 $6" != 'tmpfs dsp' ] || exec ${mount} -n -t ramfs dsp "$7"`,
    );
    mkdirSync(join(project.folder, 'build/old'), { recursive: true });
    const replace = 'rm -r build && mkdir -p build/locked/inner && chmod 500 build/locked';
    writeScript('put', `! mkdir once 2>/dev/null || { ${replace}; } || exit\n${putScript}`);
    const { exitCode, all } = await dsp(asUser, `${commands} ./put`, asRamfs);
    expect(exitCode, all).toBe(0);
    expect(readdirSync(join(project.folder, 'build'))).toEqual(['old']);
    expect(readdirSync(temporary(), { recursive: true }).join()).not.toContain('.views');
  });
});
