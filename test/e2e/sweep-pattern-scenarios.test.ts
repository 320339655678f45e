/** Each scenario that a pattern brings finds a planted bug, and passes without it. */
import { rmSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { patternScenarios } from '../../src/sweep/steps/patterns/registry.ts';
import { triggerSettings } from '../../src/run/plan/bug-settings.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, freshFolder } from '../support/dsp.ts';

const out = freshFolder();
afterAll(() => rmSync(out, { recursive: true, force: true }));

const sweep = `test --runtime sim --nemesis sweep --seed 1 --no-shrink --json --out ${out}`;

const bugOfStep: Readonly<Record<string, string>> = {
  'unreachable:leader': 'leader-and-followers/never-step-down',
  'waiting-writes:leader': 'request-waiting-list/match-by-index-only',
  'early-read:leader': 'paxos/read-without-finishing-round',
  'rival-proposers:leader': 'paxos/reused-ballot',
  'missed-elections:leader': 'generation-clock/check-then-apply-late',
  'outlived-lease:leader': 'lease/deposed-leader-revokes',
  'lost-core:one': 'consistent-core/act-on-stale-assignment',
  'leave:one': 'fixed-partitions/hash-mod-nodes',
  'small-skew:one': 'clock-bound-wait/constant-epsilon',
  'restart-in-past:all': 'hybrid-clock/reset-on-restart',
  'stalled-disk:one': 'heartbeat/behind-work-queue',
  'slow-quorum:leader': 'high-water-mark/commit-before-own-append',
  'partial-write:one': 'leaderless-quorum/async-read-repair',
  'failed-sync:one': 'write-ahead-log/retry-failed-fsync',
  'flipped-bit:all': 'write-ahead-log/cut-at-any-damage',
};

test.each(patternScenarios.map(({ name }) => name))(
  '%s finds its bug, and is passed without it',
  async (kind) => {
    const id = Object.keys(bugOfStep).find((each) => each.startsWith(`${kind}:`))!;
    const bug = bugOfStep[id]!;
    const step = `${sweep} --option sweep.only=${id}`;
    const broken = await dsp(`${step} --bug ${bug}`);
    expect(broken.exitCode, broken.stderr).toBe(1);

    const { system, workload, option } = triggerSettings([bug], 'sim')!;
    const options = Object.entries(option)
      .filter(([name]) => !name.includes('.'))
      .map(([name, value]) => ` --option ${name}=${value}`);
    const twin = await dsp(`${step} --system ${system} --workload ${workload}${options.join('')}`);
    expect(twin.exitCode, twin.stderr + twin.stdout.slice(0, 2000)).toBe(0);
    expect((JSON.parse(twin.stdout) as VerdictFile).sweep).toContainEqual(
      expect.objectContaining({ id, outcome: 'passed', observed: expect.any(String) }),
    );
  },
);

test('no random reset delivers the last event for a watch that holds it back', async () => {
  const { exitCode, stdout } = await dsp(
    `${sweep} --option sweep.only=kill:follower --bug state-watch/no-flush`,
  );
  expect(exitCode).toBe(1);
  expect(stdout).toContain('late-event');
});
