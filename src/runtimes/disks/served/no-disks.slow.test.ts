/** The trial mount, with a `mount` that misbehaves after or in place of the real one. */
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { canServeDisks } from '../../../../test/support/served-disk.ts';
import { groupState } from '../../supervisor/group.ts';
import { noDisksInContainers, noServedDisks } from './no-disks.ts';

describe.runIf(canServeDisks())('the trial mount', () => {
  let folder: string;
  beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-trial-'))));
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  /** `script` runs for FUSE, with the real program in `$real` and the target in `$target`. */
  function replaceMount(script: string): void {
    const real = execFileSync('sh', ['-c', 'command -v mount'], { encoding: 'utf8' }).trim();
    const lines = [
      `#!/bin/sh\nreal=${real}; for target; do :; done`,
      'case "$*" in *fuse*) ;; *) exec "$real" "$@";; esac',
      `cut -d' ' -f5 /proc/self/stat >${folder}/next && mv ${folder}/next ${folder}/group`,
      script,
    ];
    writeFileSync(join(folder, 'mount'), lines.join('\n'), { mode: 0o755 });
    vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`);
  }

  const hang = "trap '' INT TERM; sleep 1000";
  const waiting = { timeout: 100_000 };
  const begun = () => vi.waitUntil(() => existsSync(join(folder, 'group')), waiting);

  async function nothingLeft(): Promise<void> {
    const group = Number(readFileSync(join(folder, 'group'), 'utf8'));
    await vi.waitUntil(() => groupState(group) === 'gone', waiting);
  }

  test('succeeds although mount accesses what it has mounted, and blocks', async () => {
    replaceMount('"$real" "$@" && stat "$target" >/dev/null');
    expect(await noServedDisks()).toBeUndefined();
    await nothingLeft();
    expect(await noDisksInContainers()).toBeUndefined();
    await nothingLeft();
  });

  test('reports why mount failed', async () => {
    replaceMount('echo "mount: unknown filesystem type" >&2; exit 32');
    expect(await noServedDisks()).toContain('(mount: unknown filesystem type)');
    await nothingLeft();
  });

  test('gives up on a mount that hangs', async () => {
    replaceMount(hang);
    expect(await noServedDisks({ msMax: 3000 })).toContain('did not end within 3 s');
    if (existsSync(join(folder, 'group'))) await nothingLeft();
  });

  test('ends when the run is interrupted', async () => {
    replaceMount(hang);
    const interruption = new AbortController();
    const trial = noServedDisks({ signal: interruption.signal, msMax: 1_000_000 });
    await begun();
    interruption.abort(new Error('stopped by SIGINT'));
    await expect(trial).rejects.toThrow('stopped by SIGINT');
    await nothingLeft();
  });

  test('ends when dsp is killed', async () => {
    replaceMount(hang);
    const script = `(await import('${import.meta.resolve('./no-disks.ts')}')).noServedDisks()`;
    const started = spawn(process.execPath, ['--input-type=module', '-e', script]);
    await begun();
    started.kill('SIGKILL');
    await expect(nothingLeft()).resolves.toBeUndefined();
  });
});
