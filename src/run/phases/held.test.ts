import { expect, test } from 'vitest';
import type { Cluster } from '../../core/seams/runtime.ts';
import { nsPerSecond } from '../../core/time.ts';
import { VirtualClock } from '../interpreter/virtual-clock.fixture.ts';
import { pollHeldResources } from './held.ts';

test('a leak is found although its node misses the first poll', async () => {
  const clock = new VirtualClock();
  const leak = { watches: { count: 9, max: 1 } };
  const nodes = {
    ids: ['n1', 'n2'],
    state: async () => 'running',
    async status(node: string) {
      if (node === 'n1') return { node, held: {} };
      return clock.now() === 0 ? undefined : { node, held: leak };
    },
  };
  const cluster = { clock, nodes } as unknown as Cluster;
  const { signal } = new AbortController();
  const held = await clock.until(pollHeldResources(cluster, nsPerSecond, signal, {}, 1));
  expect(held).toEqual({ n1: {}, n2: leak });
});
