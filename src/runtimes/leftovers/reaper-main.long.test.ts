/** The reaper of a temporary folder, beside another process that removes a part of it. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';

test('removes the whole folder although files vanish meanwhile', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'reaped-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  mkdirSync(join(folder, 'disk'));
  for (let index = 0; index < 3000; index++) writeFileSync(join(folder, 'disk', String(index)), '');
  const script = '(sleep 1; exec >&-; rm -rf "$2/disk") | "$0" "$1" "$2"';
  const reaper = join(import.meta.dirname, 'reaper-main.ts');
  await execa('sh', ['-c', script, process.execPath, reaper, folder]);
  expect(existsSync(folder)).toBe(false);
}, 60_000);
