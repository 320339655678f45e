import { expect, test } from 'vitest';
import { fields } from '../../../core/data/fields.ts';
import { isNemesis } from '../../../core/history/entry.ts';
import type { ScenarioDefinition } from '../../../core/seams/scenario.ts';
import { performStep } from '../../perform.ts';
import { role, ToyCluster } from '../../toy-cluster.fixture.ts';
import { stepOfScenario } from './user-steps.ts';

type Script = ScenarioDefinition['run'];

async function play(run: Script, repeat = 1, toy = new ToyCluster()) {
  const step = stepOfScenario({ name: 'test', repeat, run }, [role]);
  await toy.run((controls) => performStep(controls, step));
  const faults = toy.history
    .filter(({ process, type }) => isNemesis(process) && type === 'invoke')
    .map(({ process, f }) => `${f} ${String(process).replace('nemesis:', '')}`);
  const { missed, observed } = toy.controls.record;
  return { faults, missed, observed: observed };
}

test('a script follows a failover, and its fault is healed for it', async () => {
  const leaders: string[] = [];
  const result = await play(async ({ cluster, until }) => {
    const old = await cluster.leader();
    await cluster.isolate(old);
    leaders.push(old, await until.newLeader(old));
    await until.writes(3, { notAt: old });
    await until.reads(1, { at: old });
  });
  expect(leaders).toEqual(['n1', 'n3']);
  expect(result).toEqual({
    faults: ['start partition', 'stop partition'],
    observed: 'it ran to the end',
  });
});

test('a chosen follower becomes the leader', async () => {
  let leader = '';
  await play(async ({ cluster }) => {
    await cluster.makeLeader('n2');
    leader = await cluster.leader();
  });
  expect(leader).toBe('n2');
});

test('links are healed before dead nodes start', async () => {
  const { faults } = await play(async ({ cluster }) => {
    await cluster.kill('n2');
    await cluster.isolate('n3');
  });
  expect(faults.slice(2)).toEqual(['stop partition', 'stop kill']);
});

test('a timeout ends the round, and further rounds soon', async () => {
  const { faults, missed } = await play(async ({ cluster, until }) => {
    await cluster.pause('n2');
    await until.writes(1, { at: 'n2', secondsMax: 0.5 });
    await cluster.kill('n3');
  }, 10);
  expect(missed).toMatch(
    /: timed out after 0.5 s waiting for 1 acknowledged write at n2, and saw 0$/,
  );
  expect(faults).toEqual([1, 2, 3].flatMap(() => ['start pause', 'stop pause']));
});

test('a script cannot pass by ignoring a timeout', async () => {
  const { missed } = await play(({ until }) =>
    until.condition('never', () => false, { secondsMax: 0.1 }).catch(() => {}),
  );
  expect(missed).toContain('"never" did not become true');
});

test('one reached round is enough, and the others are counted', async () => {
  let rounds = 0;
  const { missed, observed } = await play(({ until }) => {
    rounds += 1;
    return until.condition('second', () => rounds === 2, { secondsMax: 0.1 });
  }, 4);
  expect(missed).toBeUndefined();
  expect(observed).toMatch(/^1 of 4 rounds ran to the end; /);
});

test('an event counts from the start of the last fault, and only once', async () => {
  const toy = new ToyCluster();
  const countEvent = (): number =>
    toy.history.filter(({ value }) => 'groups' in fields(value)).length;
  Object.assign(toy.controls.environment, { eventNames: ['cut'], countEvent });
  let waits = 0;
  const script: Script = async ({ cluster, until }) => {
    await cluster.isolate('n2');
    for (; waits < 2; waits++) await until.event('cut', { at: 'n2', secondsMax: 0.1 });
  };
  expect((await play(script, 1, toy)).missed).toContain('1 cut event at n2, and saw 0');
  expect(waits).toBe(1);
});

test.each<[string, Script]>([
  ['"leader" is not a node or a role', ({ cluster }) => cluster.kill('leader')],
  ['a promise is not a node', ({ cluster }) => cluster.kill(cluster.leader() as never)],
  ['the list of nodes is empty', ({ cluster }) => cluster.pause([])],
  ['no node is on the other side', ({ cluster }) => cluster.isolate(cluster.nodes)],
  ['rename:x is not a point', ({ cluster }) => cluster.kill('n1', { at: 'rename:x' })],
  ['burnt is not a state', ({ cluster }) => cluster.losePower('n1', { state: 'burnt' })],
  ['n1 cannot start', ({ cluster }) => cluster.kill('n1', { at: 'after-sync:x', during: 'start' })],
  ['notat is not an option', ({ until }) => until.writes(1, { notat: 'n1' } as never)],
  ['observes no event snapshot', ({ until }) => until.event('snapshot')],
  ['not a number', ({ until }) => until.elapsed(Number.NaN)],
  ['pause is still active', ({ cluster, audit }) => cluster.pause('n1').then(audit)],
  ['ended before this call', async ({ cluster }) => void cluster.kill('n1')],
  ['its own error', () => Promise.reject(new Error('its own error'))],
  ['made no call for 60 s', ({ load }) => new Promise(() => load.hold())],
])('a usage error says: %s', async (message, script) => {
  await expect(play(script)).rejects.toMatchObject({
    code: 'usage',
    message: expect.stringContaining(message),
  });
});
