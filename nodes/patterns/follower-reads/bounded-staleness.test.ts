import { expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { boundedStaleness } from './bounded-staleness.ts';

/** A leader that replies 1, 2, 3 …; if it is `shaky`, every second request fails. */
function follower({ shaky = false } = {}) {
  const { simulation, env } = simulatedNode();
  let asked = 0;
  const newest = boundedStaleness(env(), 100, async () =>
    ++asked % 2 === 1 && shaky ? undefined : logIndex(asked),
  );
  return { simulation, newest };
}

test('one reply of the leader serves all reads until it is too old', async () => {
  const { simulation, newest } = follower();
  expect(await newest()).toBe(1);
  await simulation.run(70);
  expect(await newest()).toBe(1);
  await simulation.run(10);
  expect(await newest()).toBe(2);
});

test('the leader is asked again at once when it gave no reply', async () => {
  const { newest } = follower({ shaky: true });
  expect(await newest()).toBeUndefined();
  expect(await newest()).toBe(2);
});
