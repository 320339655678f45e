/** The order of trials across subjects, their confirmation and the time limit, in memory. */
import { describe, expect, test } from 'vitest';
import { MemoryCluster, type Query } from './in-memory/cluster.fixture.ts';
import { exploreInMemory } from './in-memory/exploration.fixture.ts';
import { addTen, lockThenWrite, readThenWrite } from './in-memory/wallets.fixture.ts';

const swallowing = (query: Query, id: number) =>
  query(addTen(id)).then(
    () => 200,
    () => 200,
  );

describe('--depth first', () => {
  test('finds a lost update with one trial for each subject', async () => {
    const actions = { deposit: readThenWrite };
    const { types, ended } = await exploreInMemory({ actions }, { depth: 'first' });
    expect(types).toEqual(['lost-update']);
    expect(ended.coverage.map(({ tried }) => tried)).toEqual([1, 1]);
  });

  test('passes the fix, and says how little it has tried', async () => {
    const actions = { deposit: lockThenWrite };
    const { verdict, summary, ended } = await exploreInMemory({ actions }, { depth: 'first' });
    expect(verdict).toBe('valid');
    expect(summary).toMatch(/^tried only the likeliest trials \(--depth first\): 1 of \d/);
    expect(ended.limits!.join()).toMatch(/\d+ trials after the likeliest of each subject/);
  });

  test('needs ten requests for a pair, and two for its survey', async () => {
    const settings = { depth: 'first', only: ['deposit+deposit'] } as const;
    const explored = await exploreInMemory({ actions: { deposit: lockThenWrite } }, settings);
    expect(explored.requestCount).toBe(12);
  });

  test('does not pass a service that starts to refuse after its references', async () => {
    let requests = 0;
    const deposit = async (query: Query, id: number) =>
      ++requests > 8 ? 429 : lockThenWrite(query, id);
    const settings = { depth: 'first', only: ['deposit+deposit'] } as const;
    const { types } = await exploreInMemory({ actions: { deposit } }, settings);
    expect(types).toContain('unstable');
  });
});

test('every subject gets its first trial before any gets its second', async () => {
  const { progress } = await exploreInMemory({ actions: { deposit: lockThenWrite } });
  const afterTrials = progress.filter(({ tried }, at) => tried > (progress[at - 1]?.tried ?? 0));
  expect(afterTrials.slice(0, 3).map(({ subject }) => subject)).toEqual([
    'deposit+deposit',
    'deposit',
    'deposit+deposit',
  ]);
});

test('a statement that a failure has removed for good does not pass in the next round', async () => {
  let hasFailed = false;
  async function deposit(query: Query, id: number): Promise<number | void> {
    if (hasFailed) return lockThenWrite(query, id);
    return query(addTen(id)).then(
      () => 200,
      () => ((hasFailed = true), 500),
    );
  }
  const actions = { deposit, bonus: lockThenWrite };
  const { types } = await exploreInMemory({ actions }, { only: ['deposit', 'bonus'] });
  expect(types).toEqual(['not-fired', 'trials-left']);
});

describe('confirmation', () => {
  const only = ['deposit+deposit', 'bonus'];

  test('one restart confirms the violations of all subjects', async () => {
    const actions = { deposit: readThenWrite, bonus: swallowing };
    const { types, restarts } = await exploreInMemory({ actions }, { only });
    expect([types.toSorted(), restarts]).toEqual([['acknowledged-but-lost', 'lost-update'], 1]);
  });

  test('a second subject confirms what a restart has removed from the first', async () => {
    let hasRestarted = false;
    const deposit = (query: Query, id: number) =>
      (hasRestarted ? lockThenWrite : readThenWrite)(query, id);
    const explored = await exploreInMemory(
      { actions: { deposit, bonus: readThenWrite }, onRestart: () => (hasRestarted = true) },
      { only: ['deposit+deposit', 'bonus+bonus'], depth: 'first' },
    );
    expect(explored).toMatchObject({ verdict: 'invalid (safety)', restarts: 1 });
    expect(explored.summary).toMatch(/^bonus and bonus/);
  });
});

describe('the time limit', () => {
  /** All trials would take more than a minute. */
  async function exploreSlowly(timeLimitSeconds: number, restartMs: number) {
    const cluster = new MemoryCluster();
    const deposit = async (query: Query, id: number) => {
      await cluster.sleep(200);
      await readThenWrite(query, id);
    };
    const actions = { deposit, bonus: deposit, tip: deposit };
    return exploreInMemory({ actions, restartMs }, { timeLimitSeconds }, cluster);
  }

  test('keeps time for the confirmation', async () => {
    const { verdict, types, ended } = await exploreSlowly(25, 4000);
    expect([verdict, types.includes('trials-left')]).toEqual(['invalid (safety)', true]);
    expect(ended.seconds).toBeLessThanOrEqual(25);
  });

  test('names the suspicion that it had no time to confirm', async () => {
    const { verdict, types } = await exploreSlowly(14, 8000);
    expect(verdict).toMatch(/^unknown/);
    expect(types).toContain('out-of-time');
  });
});
