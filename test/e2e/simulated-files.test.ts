/** A server that keeps its data in a file, on simulated disks that lose power and fail. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { CampaignSummary } from '../../src/campaign/summary.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { scaled } from '../support/size.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true }));

async function simulated<T>(command: string, ...args: readonly string[]): Promise<T> {
  const config = ['--config', 'test/fixtures/configs/file-store.config.ts', '--runtime', 'sim'];
  const output = ['--out', out, '--quiet', '--json'];
  const { stdout, stderr } = await dsp([command, ...config, ...output, ...args]);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as T;
}

const shortly = ['--seed', '1', '--time-limit', '10'];

test('a store that does not sync its folder loses acknowledged writes in a power failure', async () => {
  const flags = ['--nemesis', 'power-loss', '--option', 'sync=files', ...shortly];
  const verdict = await simulated<VerdictFile>('test', ...flags);
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
});

describe('a store that syncs nothing', () => {
  const unsynced = ['--option', 'sync=nothing', ...shortly];

  test('is left with an empty file, and a repeated run quotes the same error', async () => {
    const state = ['--option', 'power-loss.state=data-lost'];
    const flags = ['--nemesis', 'power-loss', ...state, '--check-determinism', ...unsynced];
    const verdict = await simulated<VerdictFile>('test', ...flags);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'liveness' });
    const history = readFileSync(join(out, 'latest', 'history.jsonl'), 'utf8');
    expect(history).toMatch(
      /node n1 exited during startup: exit code \d+, after logging .*end of JSON/,
    );
  });

  test('loses no writes when it is killed', async () => {
    const verdict = await simulated<VerdictFile>('test', '--nemesis', 'kill', ...unsynced);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    expect(verdict.counts.faultsInstalled).toBeGreaterThan(0);
  });
});

test('a store that syncs each new version before it replaces the old one loses nothing', async () => {
  const faults = ['--nemesis', 'power-loss,kill,disk-error'];
  const seeds = ['--seed', '1', '--seeds', `${scaled(4)}`, '--time-limit', '5'];
  const summary = await simulated<CampaignSummary>('campaign', ...faults, ...seeds);
  expect(summary, summary.summary).toMatchObject({ verdict: 'valid', valid: scaled(4) });
});
