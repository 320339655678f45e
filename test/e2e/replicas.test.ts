/**
 * Verdicts on a server of a user's own: a primary with asynchronous replicas, right or with one
 * thing wrong.
 */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

/** Under a partition that cuts the primary off after four seconds of calm. */
async function run(...args: readonly string[]): Promise<VerdictFile> {
  const config = 'test/fixtures/configs/replicas.config.ts';
  const cutOff = '--nemesis partition --option partition.shape=leader-alone --calm-seconds 4';
  const flags = `${cutOff} --fault-seconds 2 --time-limit 7 --json --out ${out}`.split(' ');
  const { stdout, stderr } = await dsp(['test', '--config', config, ...flags, ...args]);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

interface Evidence {
  readonly leader: string;
  readonly cut: readonly string[];
}

/** What is known of each fault. */
const faults = (): readonly Evidence[] =>
  [...readHistory(join(out, 'latest')).entries].flatMap(({ process, type, f, value }) =>
    process === 'nemesis:partition' && type === 'ok' && f === 'start'
      ? [(value as { evidence: Evidence }).evidence]
      : [],
  );

describe('replicas that missed a write', () => {
  test('and get it later have converged', async () => {
    const verdict = await run();
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    const judged = verdict.checks.map(({ summary }) => summary).join('; ');
    expect(judged).toContain('all 3 nodes returned the same results');
    expect(judged).toContain('the cluster had been settled for 0.2 s');
  });

  test('and never get it have not', async () => {
    const verdict = await run('--option', 'repair=false', '--recovery-bound-seconds', '5');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'liveness' });
    expect(verdict.summary).toMatch(/^key \w+: at the end n1( and n[23])? returns? \d+, n\d/);
  });
});

describe('a primary that is slow to say that it leads', () => {
  test('is struck all the same', async () => {
    const verdict = await run('--option', 'slow-status-ms=800');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    const struck = faults();
    expect(struck.length).toBeGreaterThan(0);
    for (const { leader, cut } of struck) {
      expect(leader).toBe('n1');
      expect(cut.every((link) => link.includes('n1'))).toBe(true);
    }
  });

  test('is unknown where it takes longer than it may, and the run does not pass', async () => {
    const tooSlow = '--option slow-status-ms=800 --status-timeout-ms 400';
    const verdict = await run(...tooSlow.split(' '), '--recovery-bound-seconds', '3');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'unknown' });
    expect(verdict.summary).toContain('no fault is known to have hit it');
    for (const { leader } of faults()) expect(leader).toBe('unknown');
  });
});

test('a crash that a node reports in red is a violation', async () => {
  const verdict = await run('--option', 'panic');
  expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  expect(verdict.summary).toContain('panic: index out of range');
});
