import { describe, expect, test } from 'vitest';
import { clockMs } from '../../../core/time.ts';
import { MemoryCluster, type Query } from '../in-memory/cluster.fixture.ts';
import { exploreInMemory, type MemoryService } from '../in-memory/exploration.fixture.ts';
import { addTen, inTransaction, selectBalance } from '../in-memory/wallets.fixture.ts';

type Handler = MemoryService['actions'][string];

/** Counts, and then adds atomically. Only a race at the quota shows a bug. */
async function take(query: Query, row: number, quota = 3, status = 409): Promise<number> {
  if ((await query(selectBalance(row))) >= 10 * quota) return status;
  await query(addTen(row));
  return 200;
}

async function takeUnderLock(query: Query, row: number, lockedRow: number): Promise<number> {
  let status = 0;
  await inTransaction(query, async () => {
    await query(`${selectBalance(lockedRow)} FOR UPDATE`);
    status = await take(query, row);
  });
  return status;
}

const rowOfUser = (client: number): number => 1000 + client;

async function run(
  ask: Handler,
  settings: Parameters<typeof exploreInMemory>[1] = {},
  cluster?: MemoryCluster,
) {
  const result = await exploreInMemory({ actions: { ask } }, settings, cluster);
  const { coverage, gaps } = result.ended;
  const raced = coverage.map(({ subject }) => subject).filter((id) => id.endsWith('quota'));
  return { ...result, raced, gaps: gaps!.filter((gap) => gap.startsWith('quotas')).join() };
}

describe.each<[string, (key: number, client: number) => [row: number, wrongLock: number]]>([
  ['ask+key-quota', (key, client) => [key, rowOfUser(client)]],
  ['ask+user-quota', (key, client) => [rowOfUser(client), key]],
])('%s', (subject, rowsOf) => {
  test('finds a lock on the wrong row, also with --only', async () => {
    const ask: Handler = (query, key, client) => takeUnderLock(query, ...rowsOf(key, client));
    for (const settings of [{}, { only: [subject] }])
      expect(await run(ask, settings)).toMatchObject({
        verdict: 'invalid (safety)',
        types: ['both-accepted'],
        raced: [subject],
        restarts: 1,
      });
  });

  test('passes a lock on the right row', async () => {
    const ask: Handler = (query, key, client) => {
      const [row] = rowsOf(key, client);
      return takeUnderLock(query, row, row);
    };
    expect(await run(ask)).toMatchObject({ verdict: 'valid', raced: [subject], gaps: '' });
  });
});

test('a quota for each user and key is raced by one client', async () => {
  const result = await run((query, key, client) => take(query, 100 * key + client));
  expect(result).toMatchObject({ verdict: 'invalid (safety)', raced: ['ask+at-quota'] });
});

test('a quota that differs between keys is confirmed', async () => {
  const result = await run((query, key) => take(query, key, 2 + (key % 4)));
  expect(result.verdict).toBe('invalid (safety)');
});

test('the run says how far it has looked, and --depth all looks further', async () => {
  const ask: Handler = (query, key) => take(query, key, 6);
  const { verdict, ended } = await run(ask);
  expect([verdict, ended.limits!.join()]).toEqual([
    'valid',
    expect.stringContaining('quotas above 5'),
  ]);
  expect((await run(ask, { depth: 'all' })).verdict).toBe('invalid (safety)');
  expect((await run(ask, { only: ['ask+key-quota'] })).verdict).toBe('unknown (undecided)');
});

test('one shard races a quota, and --only for another subject does not', async () => {
  const ask: Handler = (query, key) => take(query, key);
  const raced = [];
  for (const index of [1, 2]) raced.push(...(await run(ask, { shard: { index, count: 2 } })).raced);
  expect(raced).toEqual(['ask+key-quota']);
  expect(await run(ask, { only: ['ask+ask'] })).toMatchObject({
    raced: [],
    gaps: 'quotas of ask: left out by --only',
  });
});

test('a 429 is raced only with the flag that the run prints', async () => {
  const ask: Handler = (query, key) => take(query, key, 3, 429);
  const { verdict, gaps } = await run(ask);
  expect([verdict, gaps]).toEqual(['valid', expect.stringContaining('--only ask+at-quota')]);
  expect((await run(ask, { only: ['ask+at-quota'] })).verdict).toBe('invalid (safety)');
});

test('a refusal that ends with time is a gap', async () => {
  const cluster = new MemoryCluster();
  let lastMs = 0;
  const ask: Handler = (query, key) => {
    const isBurst = clockMs(cluster.clock) - lastMs < 500;
    lastMs = clockMs(cluster.clock);
    return take(query, key, isBurst ? 3 : Infinity);
  };
  const { verdict, raced, gaps } = await run(ask, {}, cluster);
  expect([verdict, raced, gaps]).toEqual(['valid', [], expect.stringContaining('rate limiter')]);
});

test('a refusal that survives the reset is a gap', async () => {
  const full = new Set<number>();
  const { verdict, raced, gaps } = await run(async (query, key) => {
    const status = full.has(key) ? 409 : await takeUnderLock(query, key, key);
    if (status === 409) full.add(key);
    return status;
  });
  expect([verdict, raced, gaps]).toEqual(['valid', [], expect.stringContaining('in memory')]);
});
