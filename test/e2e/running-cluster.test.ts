/** Nodes that run before dsp does, on loopback: their commands, and every end of a run. */
import { cpSync, existsSync, globSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { freePort } from '../../src/network/links/free-port.ts';
import { noHostsFile } from '../../src/runtimes/process/hosts-file.ts';
import { launcher } from '../support/dsp.ts';
import { isAvailable } from '../support/needs.ts';
import { type OwnProject, ownProject } from '../support/own-project.ts';

let project: OwnProject;
let ports: readonly string[];
const waiting = { timeout: 120_000, interval: 50 };
const inProject = (name: string): string => join(project.folder, name);

const start = (file: string, args: readonly string[], more: object = {}) =>
  execa(file, args, {
    cwd: project.folder,
    reject: false,
    stdin: 'ignore',
    forceKillAfterDelay: false,
    env: {
      CI: 'true',
      NO_COLOR: '1',
      TMPDIR: project.elsewhere,
      NODE: process.execPath,
      PORTS: ports.join(),
      ...more,
    },
  });
const dsp = (line: string, env?: object) =>
  start(process.execPath, [launcher, ...line.split(' ')], env);
const control = (action: string, port: string) =>
  start('sh', ['-c', `sh control.sh ${action} ${port} >/dev/null 2>&1`]);

const statusAt = (port: string): Promise<number | 'silent'> =>
  fetch(`http://127.0.0.1:${port}/keys/any`, { signal: AbortSignal.timeout(5000) }).then(
    ({ status }) => status,
    () => 'silent',
  );
const expectHealthy = async () =>
  expect(await Promise.all(ports.map(statusAt))).toEqual([200, 200]);

const logs = (): string =>
  globSync('results/**/dsp.log', { cwd: project.folder })
    .filter((path) => !path.includes('latest'))
    .map((path) => readFileSync(inProject(path), 'utf8'))
    .join('');
const untilLogged = (text: string) => vi.waitUntil(() => logs().includes(text), waiting);

beforeEach(async () => {
  project = await ownProject([]);
  cpSync(new URL('../fixtures/running', import.meta.url), project.folder, { recursive: true });
  mkdirSync(inProject('data'));
  ports = (await Promise.all([freePort('127.0.0.1'), freePort('127.0.0.1')])).map(String);
  for (const port of ports) await control('start', port);
  await vi.waitFor(expectHealthy, waiting);
  project.write('actions.log', '');
});

afterEach(async () => {
  for (const port of ports) await control('kill', port);
  project[Symbol.dispose]();
});

test('--dry-run prints the hosts and commands beside the plan, and runs none', async () => {
  const { exitCode, stdout, stderr } = await dsp('test --nemesis kill,close --dry-run --quiet');
  expect(exitCode).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject({ roles: [{ count: ['n1', 'n2'], external: true }] });
  expect(stderr).toContain(
    [
      `  n2 at 127.0.0.1:${ports[1]}`,
      `    kill: sh control.sh kill ${ports[1]}`,
      `    start: sh control.sh start ${ports[1]}`,
      `    close, start: touch closed-${ports[1]}`,
    ].join('\n'),
  );
  expect(stderr).not.toContain('pause');
  expect(readFileSync(inProject('actions.log'), 'utf8')).toBe('');
});

test('one seed and its replay are valid on the same data, and leave the nodes running', async () => {
  for (const line of ['test --nemesis kill,close --seed 1 --time-limit 5', 'replay latest']) {
    const { exitCode, stdout, stderr } = await dsp(line);
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stderr).toContain('kill: sh control.sh kill');
    await expectHealthy();
  }
  const prefixes = readdirSync(inProject('data')).map((key) => /^dsp\w{12}x/.exec(key)![0]);
  expect(new Set(prefixes).size).toBe(2);
  expect(logs()).toMatch(/the kill command of n\d \| kill \d+/);
  // It would exit with 69 for a fault that was not undone. Other runs may have left containers.
  const cleaned = await dsp('clean --dry-run');
  expect(cleaned.exitCode, cleaned.stdout).toBe(0);
  expect(cleaned.stdout).not.toContain(project.folder);
});

test('a custom step that fails during a kill, before that is read back, is excused', async () => {
  const running = dsp(
    'test --nemesis kill,late --option kill.target=n1 --option late.target=n1 --time-limit 8 --calm-seconds 2,2',
    {
      BROKEN_kill:
        '[ -e go ] || { kill -KILL $(cat $port.pid); rm $port.pid; touch down; until [ -e go ]; do sleep 0.05; done; exit; }',
    },
  );
  const history = () => globSync('results/store*/2*/history.jsonl', { cwd: project.folder });
  const hasSkipped = (path: string) =>
    readFileSync(inProject(path), 'utf8').includes('verify of late at n1 threw');
  await vi.waitUntil(() => history().some(hasSkipped), waiting);
  project.write('go', '');
  const { exitCode, stdout, stderr } = await running;
  expect(exitCode, stdout + stderr).toBe(0);
});

test("faults of the clients' links need no commands", async () => {
  const { exitCode, stdout, stderr } = await dsp(
    'test --system bare --nemesis slow-link,lost-reply',
  );
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stdout).not.toContain('none from');
});

test.runIf(isAvailable('namespaces', noHostsFile()))(
  'a service that dsp starts is killed, and cut from its running database',
  async () => {
    const { exitCode, stdout, stderr } = await dsp(
      'test --system service --nemesis kill,partition --option partition.groups=api/db --time-limit 8 --calm-seconds 2,3',
    );
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).not.toContain('none from');
    await expectHealthy();
  },
);

test('a custom nemesis also strikes a cluster that dsp starts, in a campaign', async () => {
  const { exitCode, stdout, stderr } = await dsp(
    'campaign --system replicated-log --nodes 3 --nemesis flag --seeds 1 --no-vary --keep all',
  );
  expect(exitCode, stdout + stderr).toBe(0);
  expect(stderr).toContain('flag, start: the function dsp.config.mjs: nemeses.flag.start');
  expect(logs()).toMatch(/flag of n\d is active/);
  expect(globSync('flag-*', { cwd: project.folder })).toEqual([]);
  expect((await dsp('campaign --resume latest')).stderr).toContain('flag, start:');
});

test('a campaign chooses the faults that work, and makes one run at a time', async () => {
  const { stdout } = await dsp('campaign --system bare --nemesis all --dry-run');
  const { cells } = JSON.parse(stdout) as { cells: { plan: { nemeses: string[] } }[] };
  expect([...new Set(cells.flatMap(({ plan }) => plan.nemeses))].toSorted().join(' ')).toBe(
    'close flag flaky-link inert late late-message lost-reply narrow-link slow-link',
  );
  const parallel = await dsp('campaign --nemesis kill --workers 2');
  expect(parallel.stderr).toContain("parallel runs would see each other's faults");
  expect(parallel.exitCode).toBe(64);
});

describe('a command that goes wrong is an error and not a verdict', () => {
  const kill = 'test --nemesis kill --option kill.target=n1';
  test.each([
    ['echo no route >&2; exit 255', /the kill command of n1 failed with exit code 255: no route/],
    ['exit 0', /n1 still responds at \S+ 3 s after its kill command/],
    ['sleep 1000', /the kill command of n1 did not finish within 3 s/],
  ])('kill: %s', async (broken, sentence) => {
    const { exitCode, stderr } = await dsp(kill, { BROKEN_kill: broken, COMMAND_SECONDS: '3' });
    expect(stderr).toMatch(sentence);
    expect(stderr).not.toContain('may still be active');
    expect(exitCode).toBe(69);
    await expectHealthy();
  });

  test('a start that does nothing, which leaves something to undo', async () => {
    const { exitCode, stderr } = await dsp(kill, { BROKEN_start: 'exit 0', COMMAND_SECONDS: '2' });
    expect(stderr).toMatch(/n1 does not respond at \S+ 2 s after its start command/);
    expect(stderr).toContain(`kill of n1: sh control.sh start ${ports[0]}`);
    expect(exitCode).toBe(69);
  });

  test('a custom start that does nothing', async () => {
    const { exitCode, stderr } = await dsp('test --nemesis inert --option inert.target=n2');
    expect(stderr).toContain('start of inert at n2 had no effect within 2 s: verify returns false');
    expect(exitCode).toBe(69);
  });

  test('a node that does not run', async () => {
    await control('kill', ports[1]!);
    const { exitCode, stderr } = await dsp(kill);
    expect(stderr).toContain(`n2 does not respond at 127.0.0.1:${ports[1]}`);
    expect(exitCode).toBe(69);
  });
});

describe('the end of a run with active faults', () => {
  const long = '--time-limit 600 --fault-seconds 500,500';
  const faults = `--nemesis pause,close --option pause.target=n1 --option close.target=n2 ${long}`;
  const active = () =>
    Promise.all(['pause of n1 is active', 'close of n2 is active'].map(untilLogged));

  test.each([
    ['test', ['SIGINT'], 130],
    ['test', ['SIGTERM'], 143],
    ['test', ['SIGINT', 'SIGINT'], 130],
    ['campaign --no-vary --keep all', ['SIGINT', 'SIGINT'], 130],
  ] as const)('dsp %s undoes them after %j', async (command, signals, status) => {
    // The second signal comes while the command that resumes the node is held back.
    const running = dsp(`${command} ${faults}`, {
      BROKEN_resume: signals.length > 1 ? 'until [ -e go ]; do sleep 0.05; done' : '',
    });
    let said = '';
    running.stderr.on('data', (chunk: Buffer) => (said += String(chunk)));
    await active();
    running.kill(signals[0]);
    if (signals.length > 1) {
      await untilLogged('the resume command');
      running.kill(signals[1]);
      await vi.waitUntil(() => said.includes('stopping at once'), waiting);
      project.write('go', '');
    }
    const { exitCode, stderr } = await running;
    expect(stderr).not.toContain('may still be active');
    expect(exitCode).toBe(status);
    await expectHealthy();
  });

  test('a kill that is under way at a second Ctrl-C is finished and undone', async () => {
    const running = dsp(`test --nemesis kill --option kill.target=n1 ${long}`, {
      BROKEN_kill: 'until [ -e go ]; do sleep 0.05; done',
    });
    let said = '';
    running.stderr.on('data', (chunk: Buffer) => (said += String(chunk)));
    await untilLogged('the kill command');
    for (const answer of ['interrupted', 'stopping at once']) {
      running.kill('SIGINT');
      await vi.waitUntil(() => said.includes(answer), waiting);
    }
    project.write('go', '');
    expect((await running).exitCode).toBe(130);
    expect(readFileSync(inProject('actions.log'), 'utf8')).toBe(
      `kill ${ports[0]}\nstart ${ports[0]}\n`,
    );
    await expectHealthy();
  });

  test("process.exit() in the user's code still runs the commands", async () => {
    const running = dsp(`test ${faults}`);
    await active();
    project.write('exit-now', '');
    expect((await running).stderr).toContain('may still be active');
    await expectHealthy();
  });

  test('a second run is refused; after kill -9 runs and dsp clean say what to undo', async () => {
    const running = dsp(`test ${faults}`);
    await active();
    const second = await dsp('test --system bare --nemesis none');
    expect(second.stderr).toContain(`another run (pid ${running.pid}`);
    expect(second.exitCode).toBe(69);

    running.kill('SIGKILL');
    await running;
    const undo = [`sh control.sh resume ${ports[0]}`, `rm -f closed-${ports[1]}`];
    for (const line of ['test --nemesis none', 'clean']) {
      const { exitCode, stdout, stderr } = await dsp(line);
      for (const command of undo) expect(stdout + stderr).toContain(command);
      expect(exitCode).toBe(69);
    }
    expect(existsSync(inProject(`closed-${ports[1]}`))).toBe(true);

    await start('sh', ['-c', undo.join('; ')]);
    expect((await dsp('clean --undone')).exitCode).toBe(0);
    expect((await dsp('test --nemesis none --time-limit 1')).exitCode).toBe(0);
  });
});
