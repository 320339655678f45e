/**
 * Faults of the clocks and disks of nodes in containers: bugs that need them are found, and a
 * correct system stands them. That each fault takes effect is tested in `nemeses.test.ts`.
 */
import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const docker = await dockerForTests();

describe.runIf(docker !== undefined)('under faults of clocks and disks in containers', () => {
  let out: string;
  beforeEach(() => void (out = freshFolder()));
  afterEach(async () => {
    expect(await leftInDocker(docker!, out)).toEqual([]);
    rmSync(out, { recursive: true, force: true });
  });

  const run = async (...flags: readonly string[]) => {
    const common = ['--runtime', 'docker', '--nodes', '3', '--time-limit', '10', '--out', out];
    const { exitCode, stdout, stderr } = await dsp(['test', ...common, ...flags]);
    return { exitCode, stdout, stderr };
  };
  /** Strikes all nodes at once, several times in a short run. */
  const hard = (family: string) => {
    const target = ['--option', `${family}.target=all`];
    return ['--nemesis', family, ...target, '--fault-seconds', '1'];
  };

  test.each([
    // This seed sets the clocks 88 seconds ahead first: any lease is over then by the wall clock.
    ['lease/wall-clock-expiry', 'clock', '--option', 'clock.mode=offset', '--seed', '12'],
    ['write-ahead-log/ack-before-fsync', 'power-loss', '--seed', '2'],
  ])('%s is found by %s', async (bug, family, ...flags) => {
    const { exitCode, stdout, stderr } = await run('--bug', bug, ...hard(family), ...flags);
    expect([exitCode, stdout], stderr).toEqual([1, expect.stringMatching(/^invalid \(safety\)/)]);
  });

  test('a correct system is valid', async () => {
    const all = 'clock,power-loss,slow-disk,disk-damage,disk-error';
    const { exitCode, stdout, stderr } = await run('--nemesis', all, '--seed', '3');
    expect([exitCode, stdout], stderr).toEqual([0, expect.stringMatching(/^valid/)]);
  });
});
