/** `dsp init -- SCRIPT`: what it drafts from a start script runs, and what it refuses. */
import { cpSync, existsSync, globSync, readdirSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { canServeDisks } from '../support/served-disk.ts';
import { launcher } from '../support/dsp.ts';
import { hasProgram } from '../support/needs.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const fixture = new URL('../fixtures/observed-cluster', import.meta.url);
const secret = 'correct-horse-battery';
const full = { tags: 'full', timeout: 240_000 };

let project: OwnProject;
beforeAll(async () => void (project = await ownProject()));
afterAll(() => project[Symbol.dispose]());

let copies = 0;
function newCopy(): string {
  const folder = join(project.folder, `store-${++copies}`);
  cpSync(fixture, folder, { recursive: true });
  return folder;
}

const dsp = (folder: string, args: readonly string[], prefix: readonly string[] = ['env']) =>
  execa(prefix[0]!, [...prefix.slice(1), process.execPath, launcher, ...args], {
    cwd: folder,
    reject: false,
    stdin: 'ignore',
    all: true,
    env: { CI: 'true', NO_COLOR: '1', API_TOKEN: secret },
  });

/** Drafts the store, and fills in the paths of the client's two requests. */
async function drafted(script: string, prefix?: readonly string[]) {
  const folder = newCopy();
  const { exitCode, all } = await dsp(folder, ['init', '--', 'sh', '-c', script], prefix);
  expect(exitCode, all).toBe(0);
  const config = join(`store-${copies}`, 'dsp.config.mts');
  const text = readFileSync(join(project.folder, config), 'utf8').replaceAll('/FILL-IN/', '/kv/');
  project.write(config, text);
  return { folder, config, text, output: all };
}

async function expectToRun(folder: string, prefix?: readonly string[]): Promise<void> {
  const { exitCode, all } = await dsp(folder, ['try'], prefix);
  expect(exitCode, all).toBe(0);
  expect(all).toMatch(/✓ calls[^]*✓ cut[^]*✓ restart[^]*✓ data/);
}

const isRunning = async (command: string): Promise<boolean> =>
  (await execa('ps', ['-eo', 'args'])).stdout.split('\n').includes(command);

describe.runIf(hasNetworks && hasProgram('strace', 'strace'))('dsp init with a script', () => {
  test('drafts its servers, files and set-up, which also run in another folder', async () => {
    const { folder, config, text } = await drafted('./dev-cluster.sh');
    expect(text).toMatch(/n2: \{\s+command: 'node server.mjs run\/2\/settings.json',/);
    expect(text).toMatch(/client: 8002,\s+peers: \[7002\],\s+data: '.\/run\/2\/data\/'/);
    expect(text).toContain("environment: { LOG_LEVEL: 'debug' }");
    expect(text).toMatch(/localJob[^]*'node admin.mjs 8003 \/primary 7001'/);
    expect(await project.typeErrors(config)).toBe('');
    const moved = `${folder}-moved`;
    renameSync(folder, moved);
    await expectToRun(moved);
    expect(existsSync(folder)).toBe(false);
    expect(new Set(readdirSync(moved)).difference(new Set(readdirSync(fixture)))).toEqual(
      new Set(['dsp.config.mts', 'dsp-files']),
    );
  });

  test('copies no secret of the shell or of .env', full, async () => {
    const folder = newCopy();
    project.write(`store-${copies}/.env`, 'API_TOKEN=from-the-env-file\n');
    const script = 'echo "$API_TOKEN" >seen; . ./.env; OLD=$(cat seen) API_TOKEN=$API_TOKEN ./dev*';
    const { exitCode, all } = await dsp(folder, ['init', '--', 'sh', '-c', script]);
    expect(exitCode, all).toBe(0);
    const files = globSync(['dsp.config.mts', 'dsp-files/**/*.json'], { cwd: folder });
    const written = files.map((file) => readFileSync(join(folder, file), 'utf8')).join('');
    expect(written).toContain('"token": "FILL-IN"');
    expect(written + all).not.toMatch(new RegExp(`${secret}|from-the-env-file`));
  });

  test('a script may never end, and needs no root', full, async ({ skip }) => {
    skip(!hasUserNamespaces());
    const { folder } = await drafted('./dev-cluster.sh foreground', asUser);
    const { exitCode, all } = await dsp(folder, ['try'], asUser);
    expect(exitCode, all).toBe(0);
  });

  test('a set-up with a generated id is kept as initial data', full, async () => {
    const { folder, text, output } = await drafted('./dev-cluster.sh by-id');
    expect(output).toContain('got an id that differs at each start');
    expect(text).toContain('initialData');
    expect(text).not.toContain('localJob');
    await expectToRun(folder);
  });

  test.runIf(hasProgram('perl', 'perl'))('a server that forks is a daemon', full, async () => {
    const listen = '$s = IO::Socket::INET->new(LocalPort => 8001, Listen => 5)';
    const { text } = await drafted(`perl -MIO::Socket::INET -e 'fork and exit; ${listen}; sleep'`);
    expect(text).toMatch(/client: 8001[^]*daemon: true/);
  });

  test.runIf(canServeDisks()).for([
    ['always', 0],
    ['never', 1],
  ] as const)('faults hit daemons that sync %s', full, async ([sync, status]) => {
    const { folder, config, text } = await drafted(`SYNC=${sync} ./dev-cluster.sh daemons`);
    expect(text).not.toContain('compile-cache');
    // The draft has the command that the daemon executed, which stays in the foreground.
    const detaching = text.replaceAll(/(?<=command: .*)',$/gm, " --daemon',");
    const fields = "daemon: true, status: async () => ({ leader: 'n1' })";
    const role = /localCluster\([^]*?\)(?=,\n +'set-up')/;
    project.write(config, detaching.replace(role, `{ ...$&, ${fields} }`));
    const steps = 'pause:node:follower,clock-ahead:node:leader,kill:node:all,power-loss:node:all';
    const { exitCode, all } = await dsp(folder, ['sweep', '--no-shrink', '--only', steps]);
    expect(exitCode, all).toBe(status);
    expect(all).toMatch(status === 0 ? /^valid: /m : /in step power-loss:node:all, /);
    expect(await isRunning(`${process.execPath} ${folder}/server.mjs run/1/settings.json`)).toBe(
      false,
    );
  });

  test.for([
    ['echo no such file >&2; exit 3', /no such file[^]*failed: it exited with 3/],
    ['echo done', /done[^]*left no server/],
    ['PATH=/none; docker compose up', /docker: .*not found[^]*needs Docker/],
    ['set -u; echo $API_TOKEN', /withholds the shell's secrets.*API_TOKEN=test/],
  ] as const)('`%s` is refused with its last lines', full, async ([script, message]) => {
    const folder = newCopy();
    const { exitCode, all } = await dsp(folder, ['init', '--', 'sh', '-c', script]);
    expect(exitCode, all).toBe(64);
    expect(all).toMatch(message);
    expect(readdirSync(folder)).toEqual(readdirSync(fixture));
  });

  test('servers that share a port are refused', full, async () => {
    const serve = `node -e "require('net').createServer().listen(8001, process.argv[1])"`;
    const script = `${serve} 127.0.0.1 & ${serve} 127.0.0.2 &`;
    const { exitCode, all } = await dsp(newCopy(), ['init', '--', 'sh', '-c', script]);
    expect(exitCode, all).toBe(64);
    expect(all).toContain('several servers listen at port 8001');
  });

  test('the data of an earlier start is refused', full, async () => {
    const folder = newCopy();
    const settings = { peerPort: 7001, clientPort: 8001, folder: '.' };
    project.write(`store-${copies}/settings.json`, JSON.stringify(settings));
    project.write(`store-${copies}/journal`, '');
    const { exitCode, all } = await dsp(folder, 'init -- node server.mjs settings.json'.split(' '));
    expect(exitCode, all).toBe(64);
    expect(all).toMatch(/began with the data of an earlier start, such as .*journal/);
  });

  test('the script cannot remove a file of the project, or see another process', async () => {
    const folder = newCopy();
    const script = `rm server.mjs; test -e /proc/${process.pid}/fd/1 || echo alone; exit 1`;
    const { all } = await dsp(folder, ['init', '--', 'sh', '-c', script]);
    expect(all).toMatch(/^ +alone$/m);
    expect(readdirSync(folder)).toEqual(readdirSync(fixture));
  });

  test('Ctrl-C ends a script that ignores signals, and writes nothing', full, async () => {
    const [folder, sleep] = [newCopy(), `sleep 9${process.pid}`];
    const running = dsp(folder, ['init', '--', 'sh', '-c', `trap "" INT TERM; ${sleep}; :`]);
    await vi.waitUntil(() => isRunning(sleep), { timeout: 60_000, interval: 200 });
    running.kill('SIGINT');
    expect((await running).exitCode).toBe(130);
    expect(await isRunning(sleep)).toBe(false);
    expect(readdirSync(folder)).toEqual(readdirSync(fixture));
  });
});
