/**
 * Every workload under the simulator: the correct system passes, and one that loses acknowledged
 * writes fails.
 */
import { describe, expect, test } from 'vitest';
import { builtIn } from './plan/definitions.ts';
import { workloads } from '../../workloads/registry.ts';
import type { Workload } from '../core/seams/workload.ts';
import { configSchema } from '../config/schema.ts';
import { settingsFromConfig } from '../config/settings.ts';
import { makePlan } from './plan/plan.ts';
import { bindCalls } from './clients/session-calls.ts';
import { judgeSimulated, simulate } from './simulate.ts';

async function judgedRun(workload: string, nemesis: string, bug: readonly string[], seed = '1') {
  const given = { runtime: 'sim', workload, nemesis: [nemesis], timeLimit: 12, seed, bug };
  const plan = makePlan(settingsFromConfig(configSchema.parse(given)), builtIn);
  const verdict = await judgeSimulated(plan, await simulate(plan, builtIn));
  const judge = workloads[workload as keyof typeof workloads].checks({})[0]!.checker;
  return { verdict, own: verdict.checks.find(({ checker }) => checker === judge)! };
}

/** The workloads that the system can run, with its own calls or with substitutes. */
const possible = Object.values<Workload>(workloads)
  .filter((workload) => bindCalls(workload, builtIn.systems['replicated-log']!) !== undefined)
  .map(({ name }) => name);

describe.each(possible)('%s', (workload) => {
  test('the right system passes under partitions', async () => {
    const { verdict, own } = await judgedRun(workload, 'partition', []);
    expect(verdict).toMatchObject({ verdict: 'valid' });
    expect(own).toMatchObject({ verdict: { verdict: 'valid' } });
  });
});

/** Acknowledges a write before a quorum has it. */
const lossy = ['request-waiting-list/reply-before-quorum', 'kill'] as const;

/** Other wrong systems, for workloads on which the lossy one gives no wrong results. */
const wrongSystems: Readonly<Record<string, readonly [bug: string, nemesis: string]>> = {
  counter: ['high-water-mark/max-instead-of-majority', 'partition'],
  watch: ['high-water-mark/max-instead-of-majority', 'partition'],
  lock: ['lease/no-fencing', 'partition'],
  detection: ['heartbeat/forget-to-reset', 'kill'],
};

test.each(possible.filter((name) => name !== 'convergence'))(
  'the judge of %s finds a wrong system',
  async (workload) => {
    const [bug, nemesis] = wrongSystems[workload] ?? lossy;
    const verdicts: string[] = [];
    for (let seed = 1; seed <= 3 && !verdicts.includes('invalid'); seed++)
      verdicts.push((await judgedRun(workload, nemesis, [bug], `${seed}`)).own.verdict.verdict);
    expect(verdicts).toContain('invalid');
  },
);

test('convergence is blind to what all nodes have lost', async () => {
  const { own } = await judgedRun('convergence', lossy[1], [lossy[0]]);
  expect(own).toMatchObject({ verdict: { verdict: 'valid' } });
});
