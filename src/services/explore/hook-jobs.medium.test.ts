/** Explorations of a service whose `prepare` leaves a job to a timer, on a virtual clock. */
import { expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { MemoryCluster, type Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory } from './in-memory/exploration.fixture.ts';
import {
  addTen,
  inTransaction,
  lockThenWrite,
  readThenWrite,
  selectBalance,
} from './in-memory/wallets.fixture.ts';

type Handler = (query: Query, id: number) => Promise<void>;

/** The balance of this wallet is the id of the wallet that awaits its welcome bonus, or 0. */
const queue = 1000;
const setQueue = (id: number): string => `UPDATE wallets SET balance = ${id} WHERE id = ${queue}`;
const signUp: Handler = async (query, id) => void (await query(setQueue(id)));

async function exploreWithBonus(spend: Handler, prepare = signUp) {
  const cluster = new MemoryCluster();
  const credited: number[] = [];
  cluster.start('worker' as NodeId, async (query) => {
    for (;;) {
      await cluster.sleep(1000);
      const id = await query(selectBalance(queue));
      if (id === 0) continue;
      credited.push(id);
      const credit = () => query(addTen(id)).then(() => query(setQueue(0)));
      await inTransaction(query, credit).catch(() => {});
    }
  });
  return { ...(await exploreInMemory({ actions: { spend }, prepare }, {}, cluster)), credited };
}

test('a job of prepare runs once, and is not taken for the work of a request', async () => {
  const { verdict, types, credited } = await exploreWithBonus(lockThenWrite);
  expect([verdict, types]).toEqual(['valid', []]);
  expect(credited.length).toBeGreaterThan(0);
  expect(credited).toEqual([...new Set(credited)]);
});

test('a race that needs the effect of that job is found', async () => {
  const { verdict } = await exploreWithBonus(async (query, id) => {
    const hasBonus = (await query(selectBalance(id))) > 0;
    await (hasBonus ? readThenWrite : lockThenWrite)(query, id + 100);
  });
  expect(verdict).toBe('invalid (safety)');
});

test('a timer that finds nothing after prepare is awaited only once', async () => {
  const writing = await exploreWithBonus(lockThenWrite, lockThenWrite);
  const idle = await exploreWithBonus(lockThenWrite, async () => {});
  const virtualSecondsOfOneWait = 2.75;
  expect(writing.verdict).toBe('valid');
  expect(writing.ended.seconds - idle.ended.seconds).toBeLessThan(2 * virtualSecondsOfOneWait);
});
