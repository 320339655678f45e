import { expect, test } from 'vitest';
import { nsPerSecond } from '../core/time.ts';
import { watchLateAttempt } from './late-attempt.ts';
import { ToyCluster } from './toy-cluster.fixture.ts';

/** The bound is 5 s, and timers are late until the given second. */
function attempt(lateUntil: number, recoverySeconds: number) {
  const lateSeconds = (): number =>
    Math.max(0, lateUntil - cluster.controls.environment.clock.now() / nsPerSecond);
  const cluster: ToyCluster = new ToyCluster({
    environment: { recoveryBoundSeconds: 5, isBoundFixed: true, lateSeconds },
  });
  return cluster.run(async (controls) => {
    controls.beginStep('kill:all', ['kill']);
    await watchLateAttempt(controls)({ seconds: recoverySeconds, nodes: [] });
    return { isMissed: controls.record.missed !== undefined, isLate: lateSeconds() > 0 };
  });
}

test('an attempt that needed the time for late timers is repeated when they are due', async () => {
  expect(await attempt(10, 6)).toEqual({ isMissed: true, isLate: false });
});

test('an attempt within the bound costs no wait', async () => {
  expect(await attempt(10, 4)).toEqual({ isMissed: false, isLate: true });
});

test('a slow attempt without late timers is not repeated', async () => {
  expect(await attempt(0, 6)).toEqual({ isMissed: false, isLate: false });
});
