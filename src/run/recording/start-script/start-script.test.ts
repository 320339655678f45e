import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isAvailable } from '../../../../test/support/needs.ts';
import type { NodeStart } from '../../../runtimes/disks/node-start.ts';
import { noHostsFile } from '../../../runtimes/process/hosts-file.ts';
import { keepDisk, knownSecret, type TestDisk } from '../kept-disk.fixture.ts';
import { startScript } from './start-script.ts';

const withLog = (data: string): void => fs.writeFileSync(join(data, 'log'), 'kept');

function run({ scratch, data, files }: TestDisk, start: Partial<NodeStart>, variables = {}) {
  const plain = { command: ['true'], environment: {}, mounts: [], temporaryFolder: '/run/tmp' };
  const script = startScript('n1', { ...plain, dataFolder: data, ...start }, files);
  fs.writeFileSync(join(scratch, 'n1.sh'), script);
  const env = { PATH: process.env['PATH'], TMPDIR: scratch, ...variables };
  return { script, ...spawnSync('sh', ['n1.sh'], { encoding: 'utf8', env, cwd: scratch }) };
}

test('the server gets its settings and a copy of its disk', () => {
  const disk = keepDisk(withLog);
  const { stdout, stderr } = run(disk, {
    command: ['sh', '-c', 'cat "$DATA" "$0"; rm "$DATA"; printenv MODE', '/run/tmp/settings'],
    environment: { DATA: `${disk.data}/log`, MODE: 'no-sync,private' },
    listenHost: '127.0.0.7',
    temporaryFiles: { settings: ' at 127.0.0.7 with 127.0.0.71 ' },
  });
  expect(stdout).toBe('kept at 127.0.0.1 with 127.0.0.71 no-sync,private\n');
  expect(stderr).not.toContain('warning');
  expect(fs.readFileSync(join(disk.kept, 'log'), 'utf8')).toBe('kept');
});

test('arguments stay text', () => {
  const words = ["it's", '$(echo no)', '', '*', '$DATA'];
  const { stdout } = run(keepDisk(withLog), { command: ['printf', '%s|', ...words] });
  expect(stdout).toBe(`${words.join('|')}|`);
});

test.each([
  ['ADMIN_PASSWORD', 'weak'],
  ['BOT_TOKEN', 'weak'],
  ['GREETING', `say ${knownSecret}`],
  ['SOURCE', 'ann:weak@tcp(db)/shop'],
  ['JAVA_OPTS', '-Xmx1g -Dstore.password=weak'],
])('the secret variable %s must be given', (name, value) => {
  const disk = keepDisk(withLog);
  const start = { command: ['printenv', name], environment: { [name]: value } };
  const { script, status, stderr } = run(disk, start);
  expect(script).not.toMatch(new RegExp(`weak|${knownSecret}`));
  expect([status === 0, stderr]).toEqual([false, expect.stringContaining(name)]);
  expect(run(disk, start, { [name]: 'given' }).stdout).toBe('given\n');
});

test('a path on the disk is no secret under any name', () => {
  const disk = keepDisk(withLog);
  const environment = { SECRETS: `${disk.data}/log` };
  expect(run(disk, { command: ['sh', '-c', 'cat "$SECRETS"'], environment }).stdout).toBe('kept');
});

test('says which files are missing, and that the command lacks a secret', () => {
  const disk = keepDisk((data) => {
    withLog(data);
    fs.writeFileSync(join(data, 'auth'), knownSecret);
  });
  const { script, stderr } = run(disk, { command: ['true', knownSecret] });
  expect(stderr).toContain('warning: auth is missing');
  expect(stderr).toContain('in place of secrets');
  expect(script).not.toContain(knownSecret);
});

describe.runIf(process.platform === 'linux')('the copy', () => {
  test('gets back what an archive of the results has dropped', () => {
    const disk = keepDisk((data) => {
      withLog(data);
      fs.chmodSync(join(data, 'log'), 0o600);
      fs.utimesSync(join(data, 'log'), 1000.25, 1000.25);
      fs.mkdirSync(join(data, "-it's empty"), { mode: 0o500 });
      fs.symlinkSync(join(data, 'log'), join(data, 'current'));
    });
    fs.rmSync(disk.kept, { recursive: true });
    fs.mkdirSync(disk.kept);
    withLog(disk.kept);
    fs.rmSync(join(disk.data, 'log'), { force: true });
    const shows = 'cd "$0"; stat -c "%a %.2Y" log; stat -c %a ./-*; cat current';
    const { stdout } = run(disk, { command: ['sh', '-c', shows, disk.data] });
    expect(stdout).toBe('600 1000.25\n500\nkept');
  });

  test.runIf(process.getuid?.() === 0)('has the owners of the run', () => {
    const disk = keepDisk((data) => {
      withLog(data);
      fs.chownSync(join(data, 'log'), 4321, 8765);
    });
    const { stdout } = run(disk, { command: ['stat', '-c', '%u:%g', `${disk.data}/log`] });
    expect(stdout).toBe('4321:8765\n');
  });

  const hasNamespaces = isAvailable('namespaces', noHostsFile());

  test.runIf(hasNamespaces)('has each volume at its path, and the host stays as it is', () => {
    const disk = keepDisk((data) => {
      withLog(data);
      fs.mkdirSync(join(data, '.volumes/wal'), { recursive: true });
      fs.writeFileSync(join(data, '.volumes/wal/segment'), ' further');
    });
    const project = join(disk.scratch, 'project');
    const wal = `/dsp-test-${process.pid}/wal`;
    fs.mkdirSync(join(project, 'db'), { recursive: true });
    fs.writeFileSync(join(project, 'db/log'), "the user's");
    const { stdout, stderr } = run(disk, {
      command: ['sh', '-ec', `ls -A db; cat db/log ${wal}/segment; rm db/log; touch new shared/x`],
      workingFolder: project,
      mounts: [
        { target: join(project, 'db'), content: 'disk', path: '' },
        { target: wal, content: 'disk', path: '.volumes/wal' },
        { target: project, content: 'copy', source: project },
        { target: join(project, 'shared'), content: 'foreign' },
      ],
    });
    expect(stdout, stderr).toBe('log\nkept further');
    expect(stderr).toContain('shared starts empty');
    expect(fs.readdirSync(project, { recursive: true })).toEqual(['db', 'db/log']);
    expect(fs.existsSync(`/dsp-test-${process.pid}`)).toBe(false);
  });
});
