import { expect, test } from 'vitest';
import { isClient, isNemesis, type Entry } from '../core/history/entry.ts';
import { fail } from '../core/seams/client.ts';
import { LastingFault } from './cluster/lasting-fault.ts';
import { performStep, requireCondition, requireWrite } from './perform.ts';
import { stepNamed } from './planner/system.fixture.ts';
import type { LeaderKnowledge } from './planner/system.ts';
import { nemesesOf } from './step-spec.ts';
import { learnFromLateFailover } from './steps/failover.ts';
import { role, ToyCluster, type ToyOptions } from './toy-cluster.fixture.ts';

/** Runs the steps, and returns what happened in the last one. */
async function run(ids: string[], options: ToyOptions = {}, leadership: LeaderKnowledge = 'named') {
  const cluster = new ToyCluster(options);
  await cluster.run(async (controls) => {
    for (const id of ids) {
      const step = stepNamed(id, { hasLeader: () => leadership === 'named' });
      controls.beginStep(id, nemesesOf(step));
      await performStep(controls, step);
      await controls.wait(3);
      await learnFromLateFailover(controls);
      await requireWrite(controls);
      requireCondition(controls, step);
    }
  });
  const { history, controls } = cluster;
  const [start, , stop] = history.filter(({ process }) => isNemesis(process)).slice(-4);
  const between = (from: number, to?: number): Entry[] =>
    history.slice(from, to).filter(({ process }) => isClient(process));
  return {
    missed: controls.record.missed,
    observed: controls.record.observed,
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
  expect(missed).toMatch(/but no client sent a request to n1 after that$/);
});

test('a script that does not observe its condition cannot pass', () => {
  const cluster = new ToyCluster();
  requireCondition(cluster.controls, stepNamed('kill:leader'));
  expect(cluster.controls.record.missed).toMatch(/^dsp did not observe that .* is down$/);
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
  expect(observed).toBe('each node was cut off; writes continued without n1, n2, n3');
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

test('a failover beyond the default bound is awaited, and later faults outlast it', async () => {
  const options = { electionSeconds: 30, isBoundFixed: false };
  expect((await run(['partition:leader-alone'], options)).missed).toBeUndefined();
  expect((await run(['kill:leader', 'pause:follower'], options)).seconds).toBeCloseTo(45, 0);
  const bounded = await run(['partition:leader-alone'], { ...options, isBoundFixed: true });
  expect(bounded.missed).toBe('no other node took over from n1');
});

test('without a bound, a role gets 90 s to fail over, once', async () => {
  const options = { electionSeconds: Infinity, isBoundFixed: false };
  expect((await run(['pause:leader'], options)).seconds).toBeCloseTo(90, 0);
  expect((await run(['pause:leader', 'kill:leader'], options)).seconds).toBeCloseTo(2, 0);
});

test('a failover that came too late is awaited the next time', async () => {
  const options = { electionSeconds: 92, isBoundFixed: false };
  const cluster = new ToyCluster(options);
  const secondsMax = await cluster.run(async (controls) => {
    await performStep(controls, stepNamed('pause:leader'));
    expect(controls.timings.failoverSecondsMax(role)).toBe(2);
    await controls.wait(3);
    await learnFromLateFailover(controls);
    return controls.timings.failoverSecondsMax(role);
  });
  expect(secondsMax).toBeGreaterThan(options.electionSeconds);
});

test('a cut lasts until a read at the old leader has ended', async () => {
  const { during } = await run(['partition:leader-alone']);
  const write = during.find((entry) => isAcceptedWrite(entry) && entry.node === 'n3')!;
  const atOld = during.filter(
    ({ process, index }) => index > write.index && Number(process) % 6 === 3,
  );
  expect(atOld.map(({ type }) => type).join()).toContain('invoke,info');
});

test('a step cannot inject a fault that it has not declared', async () => {
  const { controls } = new ToyCluster();
  controls.beginStep('pause:all', ['pause']);
  await expect(controls.faults.start('kill', { target: 'all', order: [] })).rejects.toThrow(
    'may not inject kill',
  );
});

test('a timeout ends the step with its reason, and heals its faults', async () => {
  const { record, faults } = await new ToyCluster().run(async (controls) => {
    await performStep(controls, {
      async run() {
        await controls.faults.start('pause', { target: 'all', order: role.nodes });
        await controls.until('a write was accepted', () => false, 3);
      },
    });
    return controls;
  });
  expect(record.missed).toBe('timed out after 3 s waiting until a write was accepted');
  expect(faults.active).toEqual([]);
});

test.each([
  ['restart:all pause:all kill:all slow-link:peers', true, 3],
  ['restart:all clock-ahead:leader', true, 1],
  ['longer-log:leader', true, 0],
  ['restart:all', false, 0],
])(
  'before %s, a wrong clock that may last (%s) stays for %i steps',
  async (ids, mayLast, count) => {
    const steps = ['clock-back:leader', ...ids.split(' ')].map((id) => stepNamed(id));
    const owners = await new ToyCluster().run(async (controls) => {
      const lasting = new LastingFault(controls, mayLast);
      const seen: (string | undefined)[] = [];
      await controls.faults.start('clock', {
        target: 'one',
        order: [],
        mode: 'offset',
        offsetMs: 1,
      });
      for (const [index, step] of steps.entries()) {
        await lasting.afterScript(step, steps[index + 1]);
        seen.push(lasting.stepId);
      }
      return seen.filter((id) => id !== undefined);
    });
    expect(owners).toEqual(Array.from({ length: count }, () => 'clock-back:leader'));
  },
);

test('the power fails after two idle periods, since one may follow a checkpoint', async () => {
  const cluster = new ToyCluster({ isRealTime: true, electionSeconds: Infinity });
  const step = stepNamed('quiet-power-loss:all');
  await cluster.run((controls) => performStep(controls, step));
  const { history } = cluster;
  const idleSeconds = history
    .filter(({ process, type, f }) => isNemesis(process) && type === 'invoke' && f === 'start')
    .map(({ index, timeNs }) => (timeNs - history[index - 1]!.timeNs) / 1e9);
  expect(idleSeconds.filter((seconds) => seconds >= 1.5)).toHaveLength(2);
});

test('the load trickles while only requests to a paused node are awaited', async () => {
  const cluster = new ToyCluster({ isRealTime: true, followersServeReads: true });
  const rates = new Set<number>();
  const rateAfterwards = await cluster.run(async (controls) => {
    const { driver } = controls;
    await controls.faults.start('pause', { target: 'one', order: role.nodes.toReversed() });
    const hasTrickled = (): boolean => rates.add(driver.rateOpsPerSec).has(5);
    expect(await controls.load.waitForClients(hasTrickled, 10)).toBe(true);
    return driver.rateOpsPerSec;
  });
  expect([...rates]).toEqual([50, 5]);
  expect(rateAfterwards).toBe(50);
});

test('an abandoned script stops waiting and heals, but later waits take their time', async () => {
  const cluster = new ToyCluster({ electionSeconds: Infinity });
  await cluster.run(async (controls) => {
    const step = stepNamed('kill:leader');
    const seconds = controls.stopwatch();
    controls.beginStep('kill:leader', nemesesOf(step));
    void controls.wait(2).then(() => controls.abandonScripts('a node has crashed'));
    await performStep(controls, step);
    expect(seconds()).toBeCloseTo(2, 0);
    expect(controls.record).toMatchObject({ missed: 'a node has crashed', isFinal: true });
    expect(controls.faults.active).toEqual([]);
    expect(await controls.waitFor(() => false, 3)).toBe(false);
  });
});
