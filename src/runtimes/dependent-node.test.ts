import { expect, test } from 'vitest';
import type { NodeId } from '../core/model/ids.ts';
import type { Clock } from '../core/time.ts';
import { relaunching } from './dependent-node.ts';
import { openStage } from './nodes.fixture.ts';

const turnOfEvents = () => new Promise((resolve) => setImmediate(resolve));

async function restarted() {
  const stage = openStage();
  const timers: (() => void)[] = [];
  const clock = { after: (_: number, fire: () => void) => (timers.push(fire), () => {}) } as Clock;
  const startup = { isOver: false };
  const node = await relaunching(
    () => stage.launch('api' as NodeId),
    () => !startup.isOver,
    clock,
  );
  const exitAndWait = async (beforeDelayEnds?: () => Promise<void>) => {
    stage.launched.at(-1)!.end('exit code 1');
    await turnOfEvents();
    await beforeDelayEnds?.();
    for (const fire of timers.splice(0)) fire();
    await turnOfEvents();
  };
  return { stage, node, startup, exitAndWait };
}

test('a node that exits during startup is launched again, and counts as running', async () => {
  const { stage, node, exitAndWait } = await restarted();
  await exitAndWait(async () => expect(await node.state()).toBe('running'));
  expect(stage.launched).toHaveLength(2);
  expect(node.address).toEqual(stage.launched[1]!.address);
});

test('a node that exits after its startup has ended', async () => {
  const { stage, node, startup, exitAndWait } = await restarted();
  startup.isOver = true;
  await exitAndWait();
  expect([await node.ended, await node.state()]).toEqual(['exit code 1', 'dead']);
  expect(stage.launched).toHaveLength(1);
});

test('a node that is killed between two launches stays dead', async () => {
  const { stage, node, exitAndWait } = await restarted();
  await exitAndWait(() => node.kill());
  await node.ended;
  expect([stage.launched.length, await node.state()]).toEqual([1, 'dead']);
});

test('a node that is paused between two launches waits until it is resumed', async () => {
  const { stage, node, exitAndWait } = await restarted();
  await exitAndWait(() => node.pause());
  expect([stage.launched.length, await node.state()]).toEqual([1, 'paused']);
  await exitAndWait(() => node.resume());
  expect(stage.alive()).toEqual(['api']);
});
