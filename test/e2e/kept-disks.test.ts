/** What a failed run says about its crash, and the disks that it keeps. */
import { existsSync, globSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readVerdict } from '../../src/store/read-run.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasProgram } from '../support/needs.ts';
import { canServeDisks } from '../support/served-disk.ts';

const hasDisks = canServeDisks() && hasProgram('perl', 'perl');

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

async function sweep(habit: string, step: string) {
  const { exitCode, stdout } = await dsp(
    'test --config test/fixtures/configs/disk-habits.config.ts --nemesis sweep --rate 30 ' +
      `--seed 1 --out ${out} --option habit=${habit} --option sweep.only=${step}`,
  );
  expect(globSync('**/*.pool', { cwd: tmpdir() })).toEqual([]);
  return { exitCode, stdout, folder: join(out, 'latest') };
}

test.runIf(hasDisks)('a failed run keeps the disk as its crash left it', async () => {
  const { exitCode, stdout, folder } = await sweep('empty-and-write', 'before-write:sets@all-kept');
  expect(exitCode, stdout).toBe(1);
  const { entry, at, nodes } = readVerdict(folder).findings[0]!.disks!.faults[0]!;
  expect(at).toBe('before-write:sets');
  const kept = `disks/${entry}/n1`;
  expect(nodes).toMatchObject([{ node: 'n1', state: 'all-kept', kept: { folder: kept } }]);
  // The server has filled this file again after its restart.
  expect(readFileSync(join(folder, kept, 'sets'), 'utf8')).toBe('');
  expect(stdout).toContain(kept);
  const summary = readFileSync(join(folder, 'summary.md'), 'utf8');
  expect(summary).toContain(kept);
  expect(summary).toContain('just before a write to sets');
  expect(summary).toMatch(/SHA-256 of \S+ is [\da-f]{64}/);
  expect(summary).not.toContain(out);
});

test.runIf(hasDisks)('a run that passes counts its states, and keeps no disk', async () => {
  const { exitCode, stdout, folder } = await sweep('rename-and-sync-folder', 'before-sync:next');
  expect(exitCode, stdout).toBe(0);
  expect(stdout).toMatch(/sync:next +✓ [\d+]+ of \d/);
  expect(existsSync(join(folder, 'disks'))).toBe(false);
});

test.runIf(hasDisks)('evidence stays readable, and secrets do not', { tags: 'full' }, async () => {
  const { exitCode, stdout } = await dsp(
    `sweep --config test/fixtures/fencing-store/dsp.config.ts --seed 1 --only crash-after:fencing --out ${out}`,
    { DEPLOY_TOKEN: 'CANARYdeploy9x2' },
  );
  expect(exitCode, stdout).toBe(1);
  const folder = join(out, 'latest');
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const checked = await dsp(`check ${folder}`);
  const files = ['verdict.json', 'summary.md', 'nodes/n1/stdout.log', 'nodes/n1/trace.jsonl'];
  for (const text of [stdout, checked.stdout, ...files.map(read)]) {
    expect(text).toContain('0x1a0000000001');
    expect(text).not.toMatch(/token.\[secret/);
  }
  expect(stdout).not.toContain('CANARY');
  expect((await execa('grep', ['-rl', 'CANARY', out], { reject: false })).stdout).toBe('');

  expect(stdout).toContain('on this incomplete copy');
  const [script] = globSync('disks/*/n1.sh', { cwd: folder });
  const env = { CHECK: 'yes', ADMIN_PASSWORD: 'another', TMPDIR: out };
  const started = await execa('sh', [join(folder, script!)], { env });
  expect(started.stderr).toContain('db/auth is missing');
  expect(started.stdout).toMatch(/^started with [1-9]\d* writes/);
});
