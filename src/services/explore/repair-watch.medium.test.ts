/** Explorations of a service whose timer repairs what a failed request has left undone. */
import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { api1, MemoryCluster, type Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory } from './in-memory/exploration.fixture.ts';
import { addTen, selectBalance } from './in-memory/wallets.fixture.ts';

const wallet = 1;
const copy = 2;
/** While this wallet is empty, a query for it looks like a poll that finds no work. */
const flag = 3;

const setBalance = (id: number, balance: number): string =>
  `UPDATE wallets SET balance = ${balance} WHERE id = ${id}`;

async function deposit(query: Query): Promise<void> {
  await query(addTen(wallet));
  await query(addTen(copy)).catch(() => {});
}

interface Timer {
  readonly periodMs: number;
  /** What it writes to a copy that differs from the wallet's balance. */
  readonly repaired: (balance: number, copied: number) => number;
}

function exploreWithTimer({ periodMs, repaired }: Timer) {
  const cluster = new MemoryCluster();
  cluster.start(api1, async (query) => {
    for (;;) {
      await cluster.sleep(periodMs);
      await query(selectBalance(flag));
      const balance = cluster.database.balanceOf(wallet);
      const copied = cluster.database.balanceOf(copy);
      if (copied !== balance) await query(setBalance(copy, repaired(balance, copied)));
    }
  });
  const service = { actions: { deposit }, killable: [api1] };
  return exploreInMemory(service, { only: ['deposit'] }, cluster);
}

describe.each([500, 900, 2000, 3000, 5000])('a timer that runs every %i ms', (periodMs) => {
  test('passes if it supplies the missing change', async () => {
    const { verdict, summary } = await exploreWithTimer({
      periodMs,
      repaired: (balance) => balance,
    });
    expect(verdict, summary).toBe('valid');
  });

  test.each<[string, Timer['repaired']]>([
    ['changes nothing', (_, copied) => copied],
    ['writes a wrong value', (balance) => balance + 1],
  ])('fails if it %s', async (_, repaired) => {
    const { verdict, summary } = await exploreWithTimer({ periodMs, repaired });
    expect(verdict, summary).toBe('invalid (safety)');
  });
});

describe('a timer that runs in the middle of a race, so that a deposit is copied twice', () => {
  function exploreIntrusion(mustCopy: (balance: number, copied: number) => boolean) {
    const cluster = new MemoryCluster();
    const worker = 'worker' as NodeId;
    const timerQuery = cluster.connect(worker);
    async function runTimer(): Promise<void> {
      await timerQuery(selectBalance(flag));
      const balance = cluster.database.balanceOf(wallet);
      if (mustCopy(balance, cluster.database.balanceOf(copy)))
        await timerQuery(setBalance(copy, balance));
    }
    cluster.start(worker, async () => {
      for (;;) await cluster.sleep(1000).then(runTimer);
    });
    let running = 0;
    async function flaggedDeposit(query: Query): Promise<void> {
      running += 1;
      await query(setBalance(flag, 1));
      await query(addTen(wallet));
      if (running === 2) await runTimer();
      await query(addTen(copy));
      await query(setBalance(flag, 0));
      running -= 1;
    }
    const service = { actions: { deposit: flaggedDeposit } };
    return exploreInMemory(service, { only: ['deposit+deposit'] }, cluster);
  }

  test('passes if its next run corrects that', async () => {
    const { verdict, summary } = await exploreIntrusion((balance, copied) => copied !== balance);
    expect(verdict, summary).toBe('valid');
  });

  test('fails if it only corrects a copy that is too low', async () => {
    const { verdict, summary } = await exploreIntrusion((balance, copied) => copied < balance);
    expect(verdict, summary).toBe('invalid (safety)');
  });
});
