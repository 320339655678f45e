/**
 * Wrong clocks of servers that know nothing of dsp: a lock that ends by the time of day is given
 * out twice.
 */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { noClockSkew } from '../../src/runtimes/clocks/try.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

/** With this seed, the clock is set ahead by 2.9 s, which is longer than a lease. */
const flags = '--nemesis clock --seed 2 --calm-seconds 2 --fault-seconds 2 --time-limit 8 --json';

async function run(...args: readonly string[]): Promise<VerdictFile> {
  const config = 'test/fixtures/configs/leases.config.ts';
  const command = ['test', '--config', config, '--out', out, ...flags.split(' '), ...args];
  const { stdout, stderr } = await dsp(command);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

const canSkew = isAvailable('clocks', (await noClockSkew())?.why);

describe.runIf(canSkew)('under a wrong clock, a lock with a lease', () => {
  test('has two holders if the server compares dates', async () => {
    const verdict = await run();
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.summary).toMatch(/held the lock at the same time \(at n1/);
  });

  test('has one holder if the server compares durations', async () => {
    const verdict = await run('--option', 'lease-clock=monotonic');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  });
});

const hasRedis = hasProgram('redis', 'redis-server');

test.runIf(hasRedis && canSkew)(
  'a key of Redis expires too early, and its lock has two holders',
  async () => {
    const verdict = await run('--system', 'redis');
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  },
);
