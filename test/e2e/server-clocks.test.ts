/**
 * Wrong clocks of servers that know nothing of dsp: a lock that ends by the time of day is given
 * out twice, and a correct server is not blamed.
 */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { noClockSkew } from '../../src/runtimes/clocks/try.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { compileClockProgram } from '../support/clock-programs.ts';
import { dsp, freshFolder, launcher } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';
import { hasProgram, isAvailable } from '../support/needs.ts';

let out: string;
beforeEach(() => void (out = freshFolder()));
afterEach(() => rmSync(out, { recursive: true, force: true }));

/** With this seed, the clock is first set ahead by 2.9 s, which is longer than a lease. */
const faults = '--nemesis clock --seed 2 --calm-seconds 2 --fault-seconds 2 --json';
const twoFaults = `${faults} --time-limit 8`;

/** A jump gives no second holder if it comes between two holders, or as the first one releases. */
const untilTwoHolders = `${faults} ${untilViolation}`;

async function run(flags: string): Promise<VerdictFile> {
  const config = 'test/fixtures/configs/leases.config.ts';
  const command = ['test', '--config', config, '--out', out, ...flags.split(' ')];
  const { stdout, stderr } = await dsp(command);
  expect(stdout, stderr).not.toBe('');
  return JSON.parse(stdout) as VerdictFile;
}

const canSkew = isAvailable('clocks', (await noClockSkew())?.why);

describe.runIf(canSkew)('under a wrong clock, a lock with a lease', () => {
  test('has two holders if the server compares dates', async () => {
    const verdict = await run(untilTwoHolders);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
    expect(verdict.summary).toMatch(/held the lock at the same time \(at n1/);
  });

  test('has one holder if the server compares durations', async () => {
    const verdict = await run(`${twoFaults} --option lease-clock=monotonic`);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
  });
});

const hasRedis = hasProgram('redis', 'redis-server');

test.runIf(hasRedis && canSkew)(
  'a key of Redis expires too early, and its lock has two holders',
  async () => {
    const verdict = await run(`${untilTwoHolders} --system redis`);
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
  },
);

const hasCompiler = hasProgram('compiler', 'cc');

test.runIf(hasCompiler && canSkew)(
  'a correct server that first waits until a date during a fault is valid',
  async () => {
    // This seed sets the clock 88 seconds ahead first.
    const seeded = twoFaults.replace('--seed 2', '--seed 12').split(' ');
    const config = 'test/fixtures/configs/patient.config.ts';
    const { stdout, stderr } = await dsp(['test', '--config', config, '--out', out, ...seeded], {
      PATIENT_SERVER: compileClockProgram('patient-server', out),
    });
    expect(stdout, stderr).not.toBe('');
    const verdict = JSON.parse(stdout) as VerdictFile;
    expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
    const [log] = globSync(`${out}/**/n1/stdout.log`);
    expect(readFileSync(log!, 'utf8')).toMatch(/^(paused by \w+: 1\n){12,}/);
  },
);

describe.runIf(hasCompiler && canSkew)('on a host that forbids forced writes through /proc', () => {
  const leases = [
    'test',
    '--config',
    'test/fixtures/configs/leases.config.ts',
    ...untilTwoHolders.split(' '),
  ];
  const withScope = (scope: number, ...command: readonly string[]) =>
    execa(compileClockProgram('strict-host', out), [String(scope), ...command], { reject: false });
  const dspWithScope = (scope: number, ...args: readonly string[]) =>
    withScope(scope, process.execPath, launcher, ...args);

  test('a write to code through /proc fails', async () => {
    const write = `const fs = require('node:fs');
      const [, hex] = /^(\\w+)-.*vdso/m.exec(fs.readFileSync('/proc/self/maps', 'latin1'));
      const memory = fs.openSync('/proc/self/mem', 'r+');
      fs.writeSync(memory, Buffer.from([0x7f]), 0, 1, parseInt(hex, 16));`;
    expect((await withScope(1, process.execPath, '-e', write)).stderr).toContain('EIO');
  });

  test('clocks are skewed where Yama lets processes trace their descendants only', async () => {
    const { exitCode, stdout, stderr } = await dspWithScope(1, ...leases, '--out', out);
    expect(exitCode, stderr).toBe(1);
    expect((JSON.parse(stdout) as VerdictFile).summary).toMatch(/held the lock at the same time/);
  });

  test('the run is refused where Yama forbids all tracing', async () => {
    const { exitCode, stdout, stderr } = await dspWithScope(3, ...leases, '--out', out);
    expect([exitCode, stdout + stderr]).toEqual([69, expect.stringContaining('ptrace_scope')]);
  });
});
