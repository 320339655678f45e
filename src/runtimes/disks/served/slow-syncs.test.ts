import { expect, test } from 'vitest';
import { SlowSyncs } from './slow-syncs.ts';

test('a signal that does not kill the process does not make its sync fail', async () => {
  const syncs = new SlowSyncs();
  const waiting = syncs.wait({ id: 1n, pid: process.pid }, 20);
  syncs.signal(1n);
  await expect(waiting).resolves.toBeUndefined();
});
