import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RecordedLaunch } from '../../store/launches.ts';
import { startScript } from './start-script.ts';

function run(launch: Partial<RecordedLaunch>) {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-script-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'n1'));
  writeFileSync(join(folder, 'n1/log'), 'kept');
  const plain = { isNext: false, digests: {}, command: ['true'], environment: {}, host: '' };
  writeFileSync(join(folder, 'n1.sh'), startScript('n1', { ...plain, ...launch }));
  const env = { PATH: process.env['PATH'], TMPDIR: folder };
  return { folder, ...spawnSync('sh', [join(folder, 'n1.sh')], { encoding: 'utf8', env }) };
}

test('the server gets its settings and a copy of its disk', () => {
  const { stdout, folder } = run({
    command: ['sh', '-c', 'cat "$0" "$1"; rm "$0"', '$DATA/log', '$TMPDIR/settings'],
    listenHost: '127.0.0.7',
    temporaryFiles: { settings: ' at 127.0.0.7' },
  });
  expect(stdout).toBe('kept at 127.0.0.1');
  expect(readFileSync(join(folder, 'n1/log'), 'utf8')).toBe('kept');
});

test('arguments stay text', () => {
  const words = ["it's", '$(echo no)', '', '*', '$DATABASE'];
  expect(run({ command: ['printf', '%s|', ...words] }).stdout).toBe(`${words.join('|')}|`);
});

test('a variable that was left out must be given', () => {
  const { status, stderr } = run({ environment: { TOKEN: '…' } });
  expect(status).not.toBe(0);
  expect(stderr).toContain('TOKEN');
});
