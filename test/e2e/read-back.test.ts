/** The stock client for etcd reads its varied settings back, with any API of its member. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { readVerdict } from '../../src/store/read-run.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import { hasProgram } from '../support/needs.ts';
import { hasNetworks } from '../support/networks.ts';

const config = '--config test/fixtures/varied-etcd/dsp.config.ts';
const full = { tags: 'full', timeout: 400_000 };

let out: string;
beforeEach(() => {
  const { folder, remove } = isolatedFolder();
  out = folder;
  return remove;
});

describe.runIf(hasNetworks && hasProgram('etcd', 'etcd'))('etcd', () => {
  test.for([
    ['no-gateway', /✓ calls.*read-events.*read-progress/],
    ['login', /✓ calls.*compare-and-set/],
  ] as const)('with %s, dsp try names the setting that it ignores', full, async ([kind, calls]) => {
    const { exitCode, stdout, stderr } = await dsp(`try ${config}`, { WITH: kind });
    expect(exitCode, stdout + stderr).toBe(0);
    expect(stdout).toMatch(calls);
    expect(stdout).toContain('! settings applied: snapshots=50; ignored: misspelt=50');
  });

  test('a search leaves that setting out, and keeps the other', full, async () => {
    const onlyKills =
      '--skip power-loss,crash-point,clock,pause,restart,slow-link,flaky-link,lost-reply,slow-disk,disk-full,partition,kill-again';
    const brief = `--seed 1 --depth first --option sweep.storm-seconds=2 ${onlyKills}`;
    await dsp(`sweep ${config} ${brief} --budget-seconds 150 --out ${out}`);
    const { problems } = readVerdict(join(out, 'latest')).search!;
    expect(problems).toContain(
      'misspelt=50 has no effect: n1 does not know the variable ETCD_SNAPSHOT_COUNTS, so it is left out',
    );
    expect(problems.join()).not.toMatch(/snapshots=50 has no effect|cannot verify/);
  });
});
