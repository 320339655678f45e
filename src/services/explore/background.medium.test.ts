/** Whole explorations of in-memory services with workers and timers, on a virtual clock. */
import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import { nsPerMs } from '../../core/time.ts';
import { api1, MemoryCluster, type Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory, type MemoryService } from './in-memory/exploration.fixture.ts';
import {
  addTen,
  inTransaction,
  lockThenWrite,
  readThenWrite,
  selectBalance,
} from './in-memory/wallets.fixture.ts';

const workers = ['worker-1', 'worker-2'] as NodeId[];
const single = { only: ['deposit'] };

/** The balance of this wallet is the id of the wallet that awaits a deposit, or 0. */
const queue = 1000;
const setQueue = (id: number): string => `UPDATE wallets SET balance = ${id} WHERE id = ${queue}`;
const enqueue = async (query: Query, id: number): Promise<void> => void (await query(setQueue(id)));

type Job = (query: Query, id: number) => Promise<unknown>;

const creditAndFinish: Job = (query, id) => query(addTen(id)).then(() => query(setQueue(0)));

const unguarded: Job = (query, id) => inTransaction(query, () => creditAndFinish(query, id));

const claiming: Job = (query, id) =>
  inTransaction(query, async () => {
    const claimed = await query(`${selectBalance(queue)} FOR UPDATE`);
    if (claimed === id) await creditAndFinish(query, id);
  });

interface Workers {
  readonly periodMs?: number;
  readonly nodes?: readonly NodeId[];
  readonly hasSettled?: boolean;
  readonly killable?: readonly NodeId[];
}

/** Like cron, all workers poll at the same moments. */
function exploreWorkers(
  job: Job,
  { periodMs = 200, nodes = workers, hasSettled = false, killable = nodes }: Workers = {},
) {
  const cluster = new MemoryCluster();
  for (const node of nodes)
    cluster.start(node, async (query) => {
      for (;;) {
        await cluster.sleep(periodMs - (Math.floor(cluster.clock.now() / nsPerMs) % periodMs));
        const id = await query(selectBalance(queue));
        if (id > 0) await job(query, id).catch(() => {});
      }
    });
  const isSettled = async () => cluster.database.balanceOf(queue) === 0;
  const service = { actions: { deposit: enqueue }, killable, ...(hasSettled && { isSettled }) };
  return exploreInMemory(service, single, cluster);
}

const twiceAtOnce =
  'deposit took effect twice when worker runs the same job twice at once, after SELECT wallets';

describe('workers', () => {
  test.each([false, true])('two take the same job, with settled: %s', async (hasSettled) => {
    const explored = await exploreWorkers(unguarded, { hasSettled });
    expect(explored).toMatchObject({ verdict: 'invalid (safety)', summary: twiceAtOnce });
  });

  test('a worker that claims its job passes all stalls and failures', async () => {
    const { verdict, types, trials } = await exploreWorkers(claiming);
    expect([verdict, types]).toEqual(['valid', []]);
    expect(new Set(trials.map(({ disturbance }) => disturbance.kind))).toEqual(
      new Set(['stall', 'cut', 'lost-reply', 'error']),
    );
  });

  test('a job that is acknowledged apart from its effect runs twice after a kill', async () => {
    const { trials, ended } = await exploreWorkers(creditAndFinish, { nodes: [workers[0]!] });
    const kills = trials.filter(({ disturbance }) => disturbance.kind === 'kill');
    expect(kills.map(({ isViolation }) => isViolation)).toEqual([true]);
    expect(ended.untested).toContainEqual({
      subject: 'work of deposit',
      why: 'two instances of worker on one job, because only one runs',
    });
  });

  test('a timer that is slower than the first watch is found, and raced', async () => {
    const explored = await exploreWorkers(unguarded, { periodMs: 4000, killable: [] });
    expect(explored.summary).toBe(twiceAtOnce);
  });

  test('a job whose lease outlasts the wait is listed as not tested', async () => {
    const leasing: Job = async (query, id) => {
      if (id > queue) return;
      await inTransaction(query, async () => {
        await query(`${selectBalance(queue)} FOR UPDATE`);
        await query(setQueue(queue + id));
      });
      await unguarded(query, id);
    };
    const { verdict, ended } = await exploreWorkers(leasing, { nodes: [workers[0]!] });
    expect(verdict).toBe('valid');
    expect(ended.untested!.map(({ why }) => why).join()).toContain('did not come within 5 s');
  });
});

describe('work in the process of the request', () => {
  function exploreLateWork(work: Job, only: string, more: Partial<MemoryService> = {}) {
    const cluster = new MemoryCluster();
    const deposit = async (query: Query, id: number): Promise<number> => {
      await query(selectBalance(id + 100));
      void cluster.sleep(600).then(() => work(query, id).catch(() => {}));
      return 202;
    };
    return exploreInMemory({ actions: { deposit }, ...more }, { only: [only] }, cluster);
  }
  const credit: Job = (query, id) => query(addTen(id));

  test('is lost in a kill, which after a 202 is a violation unless it is optional', async () => {
    const killable = [api1];
    const { verdict, types } = await exploreLateWork(credit, 'deposit', { killable });
    expect([verdict, types.includes('lost-work')]).toEqual(['invalid (safety)', true]);
    const effects = { wallets: 'optional' } as const;
    const declared = await exploreLateWork(credit, 'deposit', { killable, effects });
    expect(declared.verdict).toBe('valid');
  });

  test('is listed as not tested if the process may not be killed', async () => {
    const { verdict, ended } = await exploreLateWork(credit, 'deposit');
    expect(verdict).toBe('valid');
    expect(ended.untested!.map(({ why }) => why)).toContain(
      'crashes of api, which faults may not target',
    );
  });

  test.each([
    ['without a lock', readThenWrite, ['lost-update']],
    ['with a lock', lockThenWrite, []],
  ])('races the next request: %s', async (_, work, types) => {
    const explored = await exploreLateWork(work, 'deposit+deposit');
    expect(explored.types).toEqual(types);
    expect(explored.trials[0]!.disturbance).toMatchObject({ stallsJob: true });
  });
});

test('work that starts after the survey has stopped waiting is traced to its request', async () => {
  const cluster = new MemoryCluster();
  const deposit = async (query: Query, id: number): Promise<void> => {
    await query(setQueue(id));
    void cluster.sleep(900).then(() => query(addTen(id)).catch(() => {}));
  };
  const service = { actions: { deposit }, killable: [api1] };
  expect((await exploreInMemory(service, single, cluster)).types).toContain('lost-work');
});

test.each([
  ['two commits', false, 1, 'invalid (safety)'],
  ['one transaction', true, 0, 'valid'],
])('a request with two writes in %s', async (_, isAtomic, kills, verdict) => {
  const deposit = async (query: Query, id: number): Promise<number> => {
    const write = () => query(addTen(id)).then(() => query(addTen(id + 100)));
    await (isAtomic ? inTransaction(query, write) : write());
    return 200;
  };
  const explored = await exploreInMemory({ actions: { deposit }, killable: [api1] }, single);
  const killed = explored.trials.filter(
    ({ disturbance, isRepetition }) => disturbance.kind === 'kill' && !isRepetition,
  );
  expect([killed.length, explored.verdict]).toEqual([kills, verdict]);
});

test('a kill after a fencing token was taken loses nothing', async () => {
  const deposit = async (query: Query, id: number): Promise<number> => {
    await query(`UPDATE wallets SET balance = balance + 1 WHERE id = ${id + 100}`);
    await query(addTen(id));
    return 200;
  };
  const explored = await exploreInMemory({ actions: { deposit }, killable: [api1] }, single);
  expect(explored.trials.map(({ disturbance }) => disturbance.kind)).toContain('kill');
  expect(explored.verdict).toBe('valid');
});
