import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { correlationBugs, requestWaitingListBugs } from './bugs.ts';
import { correlation } from './correlation.ts';
import { requestWaitingList, type MakeWaitingList } from './request-waiting-list.ts';

function listWith(make: MakeWaitingList = requestWaitingList, sizeMax = 100) {
  const node = simulatedNode();
  const list = make<string, string>(node.env(), { expiryMs: 1000, sizeMax, done: 'done' });
  const seen: string[] = [];
  const add = (id: string): boolean =>
    list.add(id, {
      complete: (reply) => seen.push(`${id}: ${reply}`),
      expire: () => seen.push(`${id} expired`),
    });
  return { list, add, seen, simulation: node.simulation };
}

describe('request waiting list', () => {
  test('a request gets its reply when its condition is met, and not before', async () => {
    const { list, add, seen, simulation } = listWith();
    add('a');
    await simulation.run(999);
    expect(seen).toEqual([]);
    list.complete('a', 'yes');
    expect(seen).toEqual(['a: yes']);
  });

  test('it gets one reply, however often the condition is met', async () => {
    const { list, add, seen, simulation } = listWith();
    add('a');
    list.complete('a', 'yes');
    list.complete('a', 'yes');
    await simulation.run(5000);
    expect(seen).toEqual(['a: yes']);
  });

  test('a request whose condition is not met expires, and gets no reply later', async () => {
    const { list, add, seen, simulation } = listWith();
    add('a');
    await simulation.run(600);
    add('b');
    await simulation.run(401);
    expect(seen).toEqual(['a expired']);
    list.complete('a', 'late');
    list.complete('b', 'yes');
    await simulation.run(5000);
    expect(seen).toEqual(['a expired', 'b: yes']);
  });

  test('a condition that no request waits for is ignored', () => {
    const { list, seen } = listWith();
    list.complete('stranger', 'yes');
    expect(seen).toEqual([]);
  });

  test('a full list refuses requests', () => {
    const { list, add } = listWith(requestWaitingList, 2);
    expect([add('a'), add('b'), add('c'), add('a')]).toEqual([true, true, false, true]);
    expect(list.size()).toBe(2);
  });

  test('a request that is dropped gets no reply', async () => {
    const { list, add, seen, simulation } = listWith();
    add('a');
    list.drop('a');
    await simulation.run(5000);
    expect(seen).toEqual([]);
  });

  const step = fc.record({
    what: fc.constantFrom('add' as const, 'answer' as const, 'wait' as const),
    id: fc.constantFrom('a', 'b', 'c', 'd'),
  });
  test.prop([fc.array(step, { maxLength: 60 })])(
    'every request gets one reply, and the list is empty after one expiry',
    async (steps) => {
      const { list, add, seen, simulation } = listWith();
      const asked = new Map<string, number>();
      for (const { what, id } of steps) {
        if (what === 'add' && add(id)) asked.set(id, (asked.get(id) ?? 0) + 1);
        if (what === 'answer') list.complete(id, 'yes');
        if (what === 'wait') await simulation.run(300);
      }
      await simulation.run(1001);
      expect(list.size()).toBe(0);
      for (const [id, times] of asked)
        expect(seen.filter((each) => each.startsWith(id)).length).toBeLessThanOrEqual(times);
    },
  );
});

describe('reply-before-quorum', () => {
  test('replies when the request is added, and not again', async () => {
    const { part } = requestWaitingListBugs['reply-before-quorum'];
    const { list, add, seen, simulation } = listWith(part);
    add('a');
    expect(seen).toEqual(['a: done']);
    list.complete('a', 'yes');
    await simulation.run(5000);
    expect([seen, list.size()]).toEqual([['a: done'], 0]);
  });
});

describe('double-reply', () => {
  test('replies to a request when its condition is met, and again when it expires', async () => {
    const { list, add, seen, simulation } = listWith(requestWaitingListBugs['double-reply'].part);
    add('a');
    list.complete('a', 'yes');
    await simulation.run(5000);
    expect([seen, list.size()]).toEqual([['a: yes', 'a: done'], 0]);
  });
});

describe('an applied entry', () => {
  const entry = (client: string) => ({ index: logIndex(5), request: { client, number: 7 } });

  test('completes the request that it was created for, and not another one that waited for its index', () => {
    expect(correlation(entry('a'))).toBe(correlation({ ...entry('a'), index: logIndex(9) }));
    expect(correlation(entry('a'))).not.toBe(correlation(entry('b')));
  });

  test('completes any request that waits for its index, with match-by-index-only', () => {
    const { part } = correlationBugs['match-by-index-only'];
    expect(part(entry('a'))).toBe(part(entry('b')));
  });
});

test('never-expire keeps a request whose condition is not met', async () => {
  const { list, add, seen, simulation } = listWith(requestWaitingListBugs['never-expire'].part);
  add('a');
  await simulation.run(60_000);
  expect([seen, list.size()]).toEqual([[], 1]);
});
