/**
 * A real database that loses writes late: Redis Sentinel tells a deposed primary only seconds after
 * it is back.
 */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { firstViolation } from '../support/find-bug.ts';
import { hasProgram } from '../support/needs.ts';

const onThisHost = hasProgram('redis', 'redis-server');

describe.runIf(onThisHost)('Redis Sentinel', () => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(() => rmSync(out, { recursive: true, force: true }));

  async function runWith(config: string, args: readonly string[]): Promise<VerdictFile> {
    const path = `test/fixtures/configs/${config}.config.ts`;
    const { stdout } = await dsp(['test', '--config', path, '--json', '--out', out, ...args]);
    return JSON.parse(stdout) as VerdictFile;
  }

  const run = (...args: readonly string[]) => runWith('redis-sentinel', args);
  const cutOff =
    '--nemesis partition --option partition.shape=leader-alone --option partition.mode=blackhole';

  test('keeps every acknowledged element without faults', async () => {
    const verdict = await run('--time-limit', '2');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  });

  test('loses those that a primary took while it was cut off, once it is deposed', async () => {
    const longerThanFailover = '--calm-seconds 5 --fault-seconds 8 --time-limit 14';
    const flags = `${cutOff} ${longerThanFailover} --recovery-bound-seconds 60 --quiet-seconds 2`;
    const verdict = await firstViolation((seed) => run(...flags.split(' '), '--seed', `${seed}`));
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.findings[0]?.type).toBe('lost-element');
  });

  test('never fails over in the host’s network where its own port is not declared, and the run says so', async () => {
    const flags = `${cutOff} --calm-seconds 2 --fault-seconds 5 --time-limit 8 --network host`;
    const verdict = await runWith('redis-port-missing', flags.split(' '));
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    const notes = verdict.findings.map(({ kind, summary }) => `${kind}: ${summary}`);
    expect(notes).toEqual([
      expect.stringMatching(/^note: no leader was replaced: n1 was unreachable 1 time/),
      expect.stringMatching(/^note: n\d tried to connect to n\d at port 26379/),
      expect.stringMatching(/^note: no partition cut .* that carried traffic/),
    ]);
  });
});
