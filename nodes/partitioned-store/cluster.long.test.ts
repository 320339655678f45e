import { describe, expect, test } from 'vitest';
import type { SessionError } from '../../src/core/model/error-registry.ts';
import { askStatus } from '../kit/ask-status.ts';
import { timesPerMs } from '../patterns/hybrid-clock/hybrid-clock.ts';
import { partitionCluster, writes } from './partition-cluster.fixture.ts';

const codeOf = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: unknown) => (error as SessionError).code,
  );

describe('a partitioned store', () => {
  test('reads at any node what was written at another', async () => {
    const { ids, keys, get, write } = await partitionCluster();
    for (const [n, node] of ids.entries()) {
      await write(node, n + 1);
      for (const other of ids) for (const key of keys) expect(await get(other, key)).toBe(n + 1);
    }
  });

  test('returns for each step the result of the steps before it', async () => {
    const { ids, keys, at } = await partitionCluster();
    const [one, other] = keys;
    const steps = [
      ['r', one, null],
      ['append', one, 7],
      ['add', other, 2],
      ['r', one, null],
      ['add', other, 3],
      ['append', one, 8],
      ['r', one, null],
      ['r', other, null],
    ] as const;
    const answered = await at(ids[0], (session, signal) => session.transact(steps, signal));
    expect(answered.filter(([kind]) => kind === 'r')).toEqual([
      ['r', one, null],
      ['r', one, [7]],
      ['r', one, [7, 8]],
      ['r', other, 5],
    ]);
  });

  test('swaps a value only if it is the expected one', async () => {
    const { ids, keys, at, get } = await partitionCluster();
    const swap = (from: number | null, to: number) =>
      at(ids[0], (session, signal) => session['compare-and-set'](keys[1], from, to, signal));
    expect(await swap(null, 1)).toBe(true);
    expect(await swap(2, 3)).toBe(false);
    expect(await get(ids[2], keys[1])).toBe(1);
  });

  test('reads a snapshot again as it was, over a restart too', async () => {
    const { ids, keys, simulation, at, write } = await partitionCluster();
    const [n1, n2] = ids;
    const read = (time: number | null) =>
      at(n2, (session, signal) => session['read-snapshot'](keys, time, signal));
    await write(n1, 1);
    const { time, values } = await read(null);
    expect(values).toEqual([1, 1, 1]);
    await write(n1, 2);
    expect((await read(null)).values).toEqual([2, 2, 2]);
    for (const node of ids) simulation.losePower(node);
    for (const node of ids) simulation.start(node);
    await simulation.run(1000);
    expect(await read(time)).toEqual({ time, values: [1, 1, 1] });
  });

  test('refuses a snapshot whose versions may be gone', async () => {
    const { ids, keys, simulation, at, write } = await partitionCluster({
      options: { 'history-ms': '500' },
    });
    const read = (time: number | null) =>
      at(ids[1], (session, signal) => session['read-snapshot'](keys, time, signal));
    await write(ids[0], 1);
    const { time } = await read(null);
    await simulation.run(1000);
    await write(ids[0], 2);
    expect(await codeOf(read(time))).toBe('snapshot-discarded');
  });

  test.each([
    [[], 'snapshot-in-future'],
    [['hybrid-clock/accept-any-future'], 'ok'],
  ])('a snapshot of the year 2100: with %j it is %s', async (bugs, code) => {
    const { ids, keys, at } = await partitionCluster({ bugs });
    const year2100 = Date.UTC(2100, 0) * timesPerMs;
    expect(
      await codeOf(
        at(ids[1], (session, signal) => session['read-snapshot'](keys, year2100, signal)),
      ),
    ).toBe(code);
  });

  test.each([
    [[], 6],
    [['two-phase-commit/auto-retry-replays-writes'], 1],
  ] as const)('adds up what is added at the same time: with %j to %d', async (bugs, sum) => {
    const { ids, keys, simulation, open, get } = await partitionCluster({ bugs });
    const sessions = await Promise.all([...ids, ...ids].map(open));
    const adding = sessions.map((session) =>
      session.transact([['add', keys[1], 1]], new AbortController().signal),
    );
    await simulation.settle(Promise.all(adding), 5000);
    expect(await get(ids[0], keys[1])).toBe(sum);
  });

  test('keeps the keys of live nodes available while another is down', async () => {
    const { ids, keys, simulation, get, write } = await partitionCluster();
    const [n1, n2, n3] = ids;
    await write(n1, 1);
    simulation.kill(n3);
    await write(n2, 2, [keys[0], keys[1]]);
    expect(await get(n1, keys[1])).toBe(2);
    expect(await codeOf(write(n1, 3))).toBe('transaction-aborted');
    expect(await get(n1, keys[0])).toBe(2);
    expect(await codeOf(get(n1, keys[2]))).toBe('read-unanswered');
    simulation.start(n3);
    await simulation.run(1000);
    expect(await get(n1, keys[2])).toBe(1);
  });

  test('nothing waits in a node any more when its clients have their replies', async () => {
    const { ids, simulation, write } = await partitionCluster();
    const [n1, , n3] = ids;
    simulation.partition([n3], [n1]);
    await codeOf(write(n1, 1));
    simulation.healAll();
    await simulation.run(2000);
    for (const node of ids) {
      const asked = askStatus(simulation.clientEnv(node), node, 1000);
      const { held } = await simulation.settle(asked, 2000);
      for (const { count, max } of Object.values(held!)) expect(count).toBeLessThanOrEqual(max);
    }
  });
});

/**
 * Writes 1, 2, 3 … to keys of three nodes, and cuts the power of some of the nodes after each
 * write, a little later each time. Returns the keys' values after each.
 */
async function valuesAfterPowerLoss(
  places: readonly number[],
  bugs: readonly string[] = [],
): Promise<readonly Outcome[]> {
  const { ids, keys, simulation, open, get } = await partitionCluster({ bugs });
  const seen: Outcome[] = [];
  for (let value = 1; value <= 16; value++) {
    const session = await open(ids[0]);
    const writing = codeOf(session.transact(writes(value, keys), new AbortController().signal));
    await simulation.run(value / 3);
    const struck = places.map((place) => ids[place]!);
    for (const node of struck) simulation.losePower(node);
    await simulation.run(300);
    for (const node of struck) simulation.start(node);
    await simulation.run(800);
    const values = [];
    for (const key of keys) values.push(await get(ids[1], key));
    seen.push({ value, isAcknowledged: (await writing) === 'ok', values });
  }
  return seen;
}

interface Outcome {
  readonly value: number;
  readonly isAcknowledged: boolean;
  readonly values: readonly unknown[];
}

const isWhole = ({ value, isAcknowledged, values }: Outcome): boolean =>
  new Set(values).size === 1 && (values[0] === value || !isAcknowledged);

describe('a transaction in which a node loses power', () => {
  test.each([[[0]], [[2]], [[0, 1, 2]]])(
    'happens whole or not at all: nodes %j',
    async (places) => {
      const seen = await valuesAfterPowerLoss(places);
      expect(seen.filter((outcome) => !isWhole(outcome))).toEqual([]);
      const hasHappened = ({ value, values }: Outcome): boolean => values[0] === value;
      expect(new Set(seen.map(hasHappened))).toEqual(new Set([true, false]));
    },
  );

  test.each([
    ['decision-not-logged', 0],
    ['forget-prepared', 2],
  ])('may happen in part with %s', async (bug, place) => {
    const seen = await valuesAfterPowerLoss([place], [`two-phase-commit/${bug}`]);
    expect(seen.every(isWhole)).toBe(false);
  });
});

describe('with bounded clocks', () => {
  const timesAt = async (options: Readonly<Record<string, string>>, aheadMs: number) => {
    const { ids, keys, simulation, at } = await partitionCluster({ options });
    simulation.clock(ids[0]).offset(aheadMs);
    await simulation.run(500);
    const times: number[] = [];
    for (const [place, node] of [...ids, ...ids].entries())
      times.push(
        await at(
          node,
          async (session, signal) =>
            (await session['transact-with-time']([['w', keys[place % 3]!, place]], signal)).time,
        ),
      );
    return { times, inOrder: times.toSorted((a, b) => a - b) };
  };

  test('later transactions have later times, wherever they are asked for', async () => {
    const { times, inOrder } = await timesAt({ clock: 'bounded' }, 80);
    expect(times).toEqual(inOrder);
  });

  test('with hybrid clocks they may have earlier ones', async () => {
    const { times, inOrder } = await timesAt({}, 80);
    expect(times).not.toEqual(inOrder);
  });

  test('a node whose clock is far off begins no transaction, until it is right again', async () => {
    const { ids, simulation, write, get, keys } = await partitionCluster({
      options: { clock: 'bounded' },
    });
    simulation.clock(ids[0]).offset(60_000);
    await simulation.run(2000);
    expect(await codeOf(write(ids[0], 1))).toBe('clock-uncertain');
    await write(ids[1], 2);
    expect(await get(ids[0], keys[0])).toBe(2);
    simulation.clock(ids[0]).heal();
    await simulation.run(500);
    expect(await codeOf(write(ids[0], 3))).toBe('ok');
  });
});
