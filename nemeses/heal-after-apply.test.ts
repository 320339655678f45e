import { expect, test } from 'vitest';
import type { FaultReport } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { pause } from './pause.ts';

test('healing begins only when a running start has ended, even with a failure', async () => {
  const applying = Promise.withResolvers<FaultReport>();
  let heals = 0;
  const nemesis = healingAfterApply({
    ...pause,
    apply: () => applying.promise,
    heal: async () => ({ outcome: 'installed', evidence: { heals: ++heals } }),
  });
  const cluster = { clock: {} } as Cluster;
  const started = nemesis.apply({ f: 'start', value: null }, cluster);
  const healed = nemesis.heal(cluster);
  expect(heals).toBe(0);
  applying.reject(new Error('the node is gone'));
  await expect(started).rejects.toThrow('the node is gone');
  await healed;
  expect(heals).toBe(1);
});
