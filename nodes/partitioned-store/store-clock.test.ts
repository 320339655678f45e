import { expect, test } from 'vitest';
import { simulatedNode } from '../../src/simulator/simulated-node.fixture.ts';
import { timesPerMs } from '../patterns/hybrid-clock/hybrid-clock.ts';
import { readOptions } from './options.ts';
import { nodeParts } from './parts.ts';
import { openStoreClock, type StoreClock } from './store-clock.ts';

/** How far a bounded clock is ahead of the true time, after three kills during its restarts. */
async function leadMs(): Promise<number> {
  const node = simulatedNode();
  const open = (): Promise<StoreClock> =>
    openStoreClock(node.env(), {
      members: [node.id],
      options: readOptions({ clock: 'bounded' }),
      parts: nodeParts.with([]),
    });
  const first = await node.settle(open());
  await node.settle(first.clock.receive(Math.ceil(node.env().wallNow() * timesPerMs)));
  for (let kills = 0; kills < 3; kills++) {
    node.restart('kill');
    void open();
    await node.settle(new Promise<void>((resolve) => node.env().after(100, resolve)));
  }
  node.restart('kill');
  const { clock } = await node.settle(open());
  return clock.now / timesPerMs - node.env().wallNow();
}

test('kills during its restart do not push a bounded clock ahead', async () => {
  expect(await leadMs()).toBeLessThanOrEqual(0);
});
