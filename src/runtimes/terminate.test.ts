import { expect, onTestFinished, test } from 'vitest';
import type { NodeId } from '../core/model/ids.ts';
import type { Role } from '../core/seams/role.ts';
import { soleRole } from '../core/model/topology.ts';
import { openStage } from './nodes.fixture.ts';
import { virtualClock, VirtualTime } from '../simulator/clock/virtual-time.ts';
import { terminate } from './terminate.ts';

async function terminated(fields: Partial<Role>, graceSeconds?: number, wasKilled = false) {
  const time = new VirtualTime();
  onTestFinished(time.start());
  const stage = openStage();
  await stage.launch('n1' as NodeId);
  const node = stage.launched[0]!;
  const role = { ...stage.system.roles[soleRole]!, ...fields };
  const clock = virtualClock(time);
  const context = { graceSeconds, clock, kill: () => node.kill(), wasKilled: () => wasKilled };
  return { node, termination: await terminate(node, role, context) };
}

test.each([
  [{}, undefined, 'SIGTERM', 5],
  [{ stopSignal: 'SIGINT', stopGraceSeconds: 8 }, undefined, 'SIGINT', 8],
  [{ stopGraceSeconds: 8 }, 1, 'SIGTERM', 1],
  [{ stopGraceSeconds: 120 }, undefined, 'SIGTERM', 30],
])('a role with %j and the option %j gets %s and %d s', async (role, option, signal, seconds) => {
  const { node, termination } = await terminated(role, option);
  expect(node.signals).toEqual([signal]);
  const atNs = seconds * 1e9;
  expect(await termination.ended).toEqual({ by: 'grace-period', how: 'SIGKILL', atNs });
});

test.each([
  ['exit code 1', false, 'itself'],
  ['SIGKILL', true, 'other-fault'],
])('an exit by %s within the grace period is classified', async (how, wasKilled, by) => {
  const { node, termination } = await terminated({}, undefined, wasKilled);
  node.end(how);
  expect(await termination.ended).toMatchObject({ by, how });
});

test.each([
  ['ignores', []],
  ['dies', ['SIGKILL']],
] as const)('behind a shell that %s, a program gets the signals %j', async (shell, signals) => {
  const service = { file: '', envFiles: [], environment: {}, shell };
  const { node, termination } = await terminated({ service });
  expect(node.signals).toEqual(signals);
  expect(await termination.ended).toMatchObject({ how: 'SIGKILL', behindShell: true });
});
