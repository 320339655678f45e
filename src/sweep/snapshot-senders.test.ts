import { expect, test } from 'vitest';
import { nodeIds } from '../core/model/ids.ts';
import type { TrueTimeNs } from '../core/time.ts';
import { SnapshotSenders } from './snapshot-senders.ts';

test('only a process that was launched after the last snapshot has sent none', () => {
  const nodes = nodeIds(3);
  const restarts = [10, 30].map((ns, n) => ({
    node: nodes[n]!,
    launchedNs: ns as TrueTimeNs,
    firstStartNs: 1,
  }));
  const senders = new SnapshotSenders(
    { now: () => 20 as TrueTimeNs },
    { restarts: () => restarts },
  );
  senders.noteSnapshot();
  expect(nodes.filter((node) => senders.mayHaveSent(node))).toEqual(['n1', 'n3']);
});
