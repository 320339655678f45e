/**
 * What some tests need besides `npm ci`. Where it is missing they are skipped, with the reason on
 * standard error. With `DSP_TEST_NEEDS=required`, as in CI, that is a failure instead, except for
 * the needs that `DSP_TEST_WITHOUT` lists: `DSP_TEST_WITHOUT=docker,disks`.
 */
import { spawnSync } from 'node:child_process';

export type Need =
  | 'antithesis'
  | 'brokers'
  | 'chromium'
  | 'clocks'
  | 'compiler'
  | 'compose'
  | 'conda'
  | 'disks'
  | 'docker'
  | 'etcd'
  | 'ext4'
  | 'xfs'
  | 'git'
  | 'go'
  | 'histories'
  | 'java'
  | 'signal-scope'
  | 'mongodb'
  | 'mysql'
  | 'mysql8'
  | 'namespaces'
  | 'networks'
  | 'pairs'
  | 'perl'
  | 'podman'
  | 'porcupine'
  | 'postgresql'
  | 'python'
  | 'redis'
  | 'rootless'
  | 'ssh'
  | 'strace'
  | 'toxiproxy';

/** Whether tests with this need can run. `whyNot` is undefined if nothing is missing. */
export function isAvailable(need: Need, whyNot: string | undefined): boolean {
  if (whyNot === undefined) return true;
  const { DSP_TEST_NEEDS: needs, DSP_TEST_WITHOUT: without = '' } = process.env;
  if (needs === 'required' && !without.split(',').includes(need))
    throw new Error(`the tests need ${need}: ${whyNot} (DSP_TEST_WITHOUT=${need} skips them)`);
  process.stderr.write(`SKIPPED: tests that need ${need}: ${whyNot}\n`);
  return false;
}

export const hasProgram = (need: Need, program: string, argument = '--version'): boolean =>
  isAvailable(
    need,
    spawnSync(program, [argument]).status === 0 ? undefined : `${program} is not on PATH`,
  );
