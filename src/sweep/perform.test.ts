import { expect, test } from 'vitest';
import { type Entry, isClient, isNemesis } from '../core/history/entry.ts';
import { fail } from '../core/seams/client.ts';
import { type LeaderKnowledge, stepsOfRole, upgradeStep } from './planner/catalogue.ts';
import { stepNameOf } from './planner/names.ts';
import { role, ToyCluster, type ToyOptions } from './toy-cluster.fixture.ts';
import { performStep, requireCondition } from './perform.ts';

/** Runs the steps, and returns what happened in the last one. */
async function run(ids: string[], options: ToyOptions = {}, leadership: LeaderKnowledge = 'named') {
  const cluster = new ToyCluster(options);
  const all = stepsOfRole(role, leadership);
  await cluster.run(async (controls) => {
    for (const id of ids) {
      const step = all.find((each) => stepNameOf(each, {}).id === id)!;
      controls.beginStep(id);
      await performStep(controls, step);
      await controls.wait(3);
      await requireCondition(controls, step);
    }
  });
  const { history, controls } = cluster;
  const [start, , stop] = history.filter(({ process }) => isNemesis(process)).slice(-4);
  const between = (from: number, to?: number): Entry[] =>
    history.slice(from, to).filter(({ process }) => isClient(process));
  return {
    missed: controls.record.missed,
    observed: [...controls.record.observed.values()].join(),
    seconds: (stop!.timeNs - start!.timeNs) / 1e9,
    before: between(0, start!.index),
    during: between(start!.index, stop!.index),
    after: between(stop!.index),
  };
}

const isAcceptedWrite = ({ type, f }: Entry): boolean => type === 'ok' && f === 'write';

test.each([
  ['partition:leader-alone', 1],
  ['partition:leader-alone', 7],
  ['pause:leader', 1],
])(
  '%s lasts until both leaders had clients, with an election of %i s',
  async (id, electionSeconds) => {
    const { missed, observed, during } = await run([id], { electionSeconds });
    expect(missed).toBeUndefined();
    expect(observed).toMatch(/^n3 took over from n1 and accepted \d+ writes; n1 then got/);
    const write = during.find((entry) => isAcceptedWrite(entry) && entry.node === 'n3')!;
    // Thread 3 is the reader of n1.
    const readsAtOld = during.filter(
      ({ process, type }) => type === 'invoke' && Number(process) % 6 === 3,
    );
    expect(readsAtOld.at(-1)!.index).toBeGreaterThan(write.index);
  },
);

test('a step misses if no node takes over, and the next one does not wait as long', async () => {
  const options = { electionSeconds: Infinity };
  const missed = 'no other node took over from n1';
  expect(await run(['kill:leader'], options)).toMatchObject({
    missed,
    seconds: expect.closeTo(10, 0),
  });
  const second = await run(['kill:leader', 'pause:leader'], options);
  expect(second).toMatchObject({ missed, seconds: expect.closeTo(2, 0) });
});

test('a step misses if the new leader accepts no write', async () => {
  const { missed } = await run(['kill:leader'], {
    respond: (node, { f }) => (node !== 'n1' && f === 'write' ? fail('read-only') : undefined),
  });
  expect(missed).toBe('n3 took over from n1, but accepted no write');
});

test('two clients find the new leader, but cannot ask the old one too', async () => {
  expect((await run(['kill:leader'], { threads: 2 })).missed).toBeUndefined();
  const { missed } = await run(['partition:leader-alone'], { threads: 2 });
  expect(missed).toMatch(/but no client asked n1 after that$/);
});

test('a script that does not observe its condition cannot pass', async () => {
  const cluster = new ToyCluster();
  await cluster.run((controls) => requireCondition(controls, upgradeStep(role)));
  expect(cluster.controls.record.missed).toMatch(/^it was not seen that .* the next version$/);
});

test.each([
  [0.5, 2],
  [6, 9],
])('after an election of %d s, a pause lasts %i s', async (electionSeconds, seconds) => {
  const pause = await run(['kill:leader', 'pause:follower'], { electionSeconds });
  expect(pause.seconds).toBeCloseTo(seconds, 0);
});

test('without a named leader, every node is cut off', async () => {
  const { observed } = await run(['partition:one'], {}, 'unknown');
  expect(observed).toBe('each node was cut off; writes went on without n1, n2, n3');
});

test('the last write before a kill of all nodes is acknowledged, and never overwritten', async () => {
  const { before, during, after } = await run(['kill:all']);
  const last = before.findLast(({ f }) => f === 'write')!;
  const ofKey = [...before, ...during, ...after].filter(({ key }) => key === last.key);
  expect(ofKey.map(({ type }) => type)).toEqual(['invoke', 'ok']);
  expect(last.type).toBe('ok');
});

test('after a crash, each key is read before it is written', async () => {
  const { after } = await run(['kill:all']);
  const byKey = Map.groupBy(
    after.filter(({ type }) => type === 'ok'),
    ({ key }) => key,
  );
  expect(new Set(byKey.values().map(([first]) => first!.f))).toEqual(new Set(['read']));
  expect(after.some(isAcceptedWrite)).toBe(true);
});

test('without a status, the node that accepts the writes is never taken for a follower', async () => {
  const lastNodes = await new ToyCluster({ hasStatus: false }).run(async (controls) => {
    const draws = await Promise.all(Array.from({ length: 10 }, () => controls.membersOf(role)));
    return new Set(draws.map(({ order }) => order.at(-1)));
  });
  expect([...lastNodes]).toEqual(['n1']);
});

test('a step misses if writes were sent, and none has ever been accepted', async () => {
  const respond: ToyOptions['respond'] = (_, { f }) =>
    f === 'write' ? fail('no-leader') : undefined;
  expect((await run(['pause:follower'], { respond })).missed).toBe('no write succeeded');
});
