/** `dsp init -- SCRIPT`: what it drafts from a start script runs, and what it refuses. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { canServeDisks } from '../support/served-disk.ts';
import { launcher } from '../support/dsp.ts';
import { hasProgram } from '../support/needs.ts';
import { asUser, hasNetworks, hasUserNamespaces } from '../support/networks.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

const fixture = new URL('../fixtures/observed-cluster', import.meta.url);
const secret = 'correct-horse-battery';
const withoutToken = ['env', '-u', 'API_TOKEN'];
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
    env: { CI: 'true', NO_COLOR: '1', API_TOKEN: secret, OTHER_TOKEN: `other-${secret}` },
  });

/** Drafts the store, and fills in the paths of the client's two requests. */
async function drafted(script: string, prefix?: readonly string[], folder = newCopy()) {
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

const textOfFiles = (folder: string, pattern: string | string[]): string =>
  globSync(pattern, { cwd: folder, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(resolve(folder, parentPath, name), 'utf8'))
    .join('\n');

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

  test('secrets are read again at each start, and reach no file', full, async () => {
    const folder = newCopy();
    project.write(`store-${copies}/.env`, 'OLD_TOKEN=from-the-env-file\n');
    const script = '. ./.env; OLD=$OLD_TOKEN ./dev-cluster.sh';
    const { text, output } = await drafted(script, undefined, folder);
    expect(text).toContain(`OLD="$OLD_TOKEN" node server.mjs`);
    // The servers start only if they get both values.
    const check = `if (settings.token + process.env.OLD !== atob('${btoa(`${secret}rotated-value`)}')) process.exit(1);`;
    appendFileSync(join(folder, 'server.mjs'), check);
    expect((await dsp(folder, ['try'])).exitCode).not.toBe(0);
    project.write(`store-${copies}/.env`, 'OLD_TOKEN=rotated-value\n');
    await expectToRun(folder);
    rmSync(join(folder, '.env'));
    expect(textOfFiles(folder, '**') + output).not.toMatch(
      new RegExp(`${secret}|from-the-env|rotated-value`),
    );
    expect(textOfFiles(folder, '{dsp.config.mts,dsp-files/**}')).not.toContain(folder);
    const { exitCode, all } = await dsp(folder, ['try']);
    expect(exitCode, all).toBe(64);
    expect(all).toMatch(/the secret OLD_TOKEN has no value[^]*add OLD_TOKEN to .\/.env/);
  });

  test.runIf(hasProgram('git', 'git'))(
    'what is derived from a secret stays out of git',
    full,
    async () => {
      const folder = newCopy();
      const git = (...args: string[]) => execa('git', args, { cwd: folder });
      await git('init');
      project.write(`store-${copies}/.git/info/exclude`, 'local.yml\n');
      project.write(`store-${copies}/local.yml`, 'store:\n  phrase: purple monkey dishwasher\n');
      mkdirSync(join(project.folder, `home-${copies}`));
      project.write(`home-${copies}/.gitconfig`, '[acme]\n\tseed = Zq81mmPlanted0One\n');
      const prefix = ['env', `HOME=${project.folder}/home-${copies}`, 'FLAVOUR=mintchocchip'];
      const script = `export SEED=$(git config acme.seed | gzip -n | base32 -w0)
      API_TOKEN=$(node -p '[...Buffer.from(process.env.FLAVOUR)].map((b) => b ^ 42).join(" ")') ./dev*
      node admin.mjs 8001 /phrase "$(sed -n 's/.*phrase: //p' local.yml | tr 'a-z ' A-Z_)"`;
      project.write(`store-${copies}/up.sh`, script);
      const { output } = await drafted('. ./up.sh', prefix, folder);
      expect(output).toMatch(/not in git +dsp-private\//);
      const { stdout } = await git('ls-files', '--others', '--exclude-standard');
      const committed = textOfFiles(folder, stdout.split('\n'));
      expect(committed).toContain('localCluster');
      for (const derived of ['D6FQQAAAAAAAAAADRMVL', '71 67 68 94', 'PURPLE_MONKEY']) {
        expect(textOfFiles(folder, 'dsp-private/**')).toContain(derived);
        expect(committed + output).not.toContain(derived);
      }
      await expectToRun(folder, prefix);
    },
  );

  test(
    'an argument, a short value and a path of the home folder stay out of git',
    full,
    async () => {
      const folder = newCopy();
      const script = `printf '\\0%s' "$PWD/server.mjs" >paths.bin
      API_TOKEN=$1 CODE=$PIN NODE_OPTIONS='-r ./paths.cjs' ./dev-cluster.sh
      node admin.mjs 8001 /key "$(echo "$1" | sha1sum | cut -c-40)"`;
      project.write(`store-${copies}/up.sh`, script);
      project.write(
        `store-${copies}/paths.cjs`,
        `const fs = require('fs');
        if (process.argv[1].endsWith('server.mjs'))
          fs.statSync(fs.readFileSync('paths.bin', 'utf8').slice(1));`,
      );
      const prefix = [...withoutToken, `HOME=${project.folder}`, 'PIN=q7z'];
      const { exitCode, all } = await dsp(folder, ['init', '--', 'sh', 'up.sh', 'hunter2'], prefix);
      expect(exitCode, all).toBe(0);
      const committed = textOfFiles(folder, '{dsp.config.mts,dsp-files/**}');
      expect(committed).toContain("folderAlias: { file: 'dsp-private/folder-alias' }");
      // The hash is no id of a server, so the set-up is repeated.
      expect(committed).toContain('localJob(');
      expect(committed).not.toMatch(/hunter2|q7z|[\da-f]{40}/);
      expect(committed).not.toContain(project.folder);
      const config = join(`store-${copies}`, 'dsp.config.mts');
      project.write(config, textOfFiles(project.folder, config).replaceAll('/FILL-IN/', '/kv/'));
      renameSync(folder, `${folder}-moved`);
      await expectToRun(`${folder}-moved`, prefix);
    },
  );

  test('a configuration with a secret in a path stays out of git', full, async () => {
    const listen = `node -e "require('net').createServer().listen(8001); fs.writeFileSync('db', '')"`;
    const script = `d=$(echo $API_TOKEN | sha1sum | head -c 12); mkdir $d; cd $d; ${listen} &`;
    const { folder, output } = await drafted(script);
    expect(output).toMatch(/not in git +the configuration/);
    expect(textOfFiles(folder, '.gitignore')).toContain('\n/dsp.config.mts\n');
  });

  test('members that exit are named, with their last lines', full, async () => {
    const listen = `require('net').createServer().listen(process.argv[1])`;
    const script = `for port in 8001 $API_TOKEN/x; do node -e "${listen}" $port >/dev/null 2>&1 & done`;
    const folder = newCopy();
    const { exitCode, all } = await dsp(folder, ['init', '--', 'sh', '-c', script]);
    expect(exitCode, all).toBe(64);
    expect(all).toMatch(/\[secret]\/x' exited with 1; its last lines:[^]*Error: listen E/);
    expect(all).toContain('started 2 servers, of which 1 exited');
    expect(all).not.toContain(secret);
    expect(readdirSync(folder)).toEqual(readdirSync(fixture));
  });

  test.runIf(hasProgram('compiler', 'gcc'))('a program may use LeakSanitizer', full, async () => {
    const folder = newCopy();
    const input = 'int main(void) { return 0; }';
    await execa('gcc', '-fsanitize=address -xc -o tool -'.split(' '), { cwd: folder, input });
    const { text } = await drafted('./tool && ./dev-cluster.sh', undefined, folder);
    expect(text).not.toContain('detect_leaks');
  });

  test('a script may never end, and needs no root', full, async ({ skip }) => {
    skip(!hasUserNamespaces());
    const { folder } = await drafted('./dev-cluster.sh foreground', asUser);
    const { exitCode, all } = await dsp(folder, ['try'], asUser);
    expect(exitCode, all).toBe(0);
  });

  test('a set-up with a generated id is kept as initial data', full, async () => {
    const { folder, text, output } = await drafted('./dev-cluster.sh by-id', withoutToken);
    expect(output).toContain('got an id that differs at each start');
    expect(text).toMatch(/initialData: .*'dsp-files\/n1.tar.gz'/);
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
    ['set -u; n=OTHER; eval echo \\$${n}_TOKEN', /withholds secrets .*env OTHER_TOKEN=/],
    ['echo $API_TOKEN | sha1sum; exit 1', /^ +\[secret] +-$/m],
    ['echo stopping; kill -HUP $$', /stopping[^]*failed: it was ended by SIGHUP/],
    [`node -e "net.connect(8009, '127.0.0.1')"`, /nothing listened at localhost:8009/],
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
