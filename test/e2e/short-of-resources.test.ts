/** `dsp test` where the machine has too little of something: exit 69, and the true cause. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { freshFolder, launcher } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

// dsp's own nodes write traces, which may reach a limit on file size before the history does.
const serverWithoutTraces = join(import.meta.dirname, '../../examples/tutorial');

test.each([
  ['ulimit -n 100', /^error: a process may open 100 files here, and this run takes up to \d+$/m],
  ['ulimit -f 100', /^error: the history .* cannot be written: EFBIG/m],
  ['export TMPDIR=/proc', /^error: temporary files cannot be written in \/proc: /m],
])('%s', async (limit, sentence) => {
  const run = [
    'test',
    '--nodes',
    '3',
    '--time-limit',
    '30',
    '--rate',
    'max',
    '--out',
    out,
    '-q',
    '--toxiproxy',
    'embedded',
  ];
  const script = `${limit}; exec "$0" "$@"`;
  const { stderr, exitCode } = await execa(
    'sh',
    ['-c', script, process.execPath, launcher, ...run],
    { cwd: serverWithoutTraces, reject: false, timeout: 60_000 },
  );
  expect(stderr).toMatch(sentence);
  expect(exitCode).toBe(69);
});
