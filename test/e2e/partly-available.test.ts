/** Servers that serve some kinds of operation and not others, before and after faults. */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

let out: string;
beforeAll(() => void (out = freshFolder()));
afterAll(() => rmSync(out, { recursive: true, force: true }));

async function verdictOf(flags: string): Promise<VerdictFile> {
  const { stdout, stderr } = await dsp(`test ${flags} --out ${out} --json`);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

const server = '--config test/fixtures/configs/partly-available.config.ts';

describe('after a restart', () => {
  test.each([
    ['read-only-after-restart', 'add'],
    ['write-only-after-restart', 'read'],
  ])('a server that is %s has not recovered', async (mode, kind) => {
    expect(await verdictOf(`${server} --nemesis kill --option mode=${mode}`)).toMatchObject({
      verdict: 'invalid',
      kind: 'liveness',
      summary: expect.stringContaining(
        `no ${kind} succeeded for 3 of 3 clients within 10 s after healing: unavailable at n1`,
      ) as string,
    });
  });

  test('a server that serves everything has', async () => {
    expect(await verdictOf(`${server} --nemesis kill`)).toMatchObject({ verdict: 'valid' });
  });
});

describe('the load', () => {
  test('begins when writes work', async () => {
    const { verdict, phases } = await verdictOf(`${server} --option mode=slow-start`);
    expect(verdict).toBe('valid');
    expect(phases.find(({ name }) => name === 'load')!.startNs).toBeGreaterThan(8e9);
  });

  test('proves nothing if few writes succeed', async () => {
    expect(await verdictOf(`${server} --option mode=rare-writes`)).toMatchObject({
      verdict: 'unknown',
      reason: 'vacuous',
      summary: expect.stringMatching(/^only \d of \d+ writes succeeded under load/) as string,
    });
  });

  test.each(['lock --option hold-ms=1 --concurrency 1', 'keyed-locks', 'one-lock'])(
    'of the workload %s is not blocked by a lock of the warm-up',
    async (workload) => {
      const { verdict, summary } = await verdictOf(`${server} --workload ${workload}`);
      expect(verdict, summary).toBe('valid');
    },
  );
});

test('a timeout below the round trip is named, and the system is not blamed', async () => {
  const slow = '--runtime sim --nodes 3 --option sim.latency-ms=20-60 --time-limit 12 --seed 1';
  expect(await verdictOf(`${slow} --operation-timeout-ms 200`)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringMatching(/^--operation-timeout-ms may be too short/) as string,
  });
  expect(await verdictOf(slow)).toMatchObject({ verdict: 'valid' });
});
