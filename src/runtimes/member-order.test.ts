import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import type { NodeId } from '../core/model/ids.ts';
import { soleRole, topologyOf } from '../core/model/topology.ts';
import type { Role } from '../core/seams/role.ts';
import type { System } from '../core/seams/system.ts';
import { hostClock, nsPerMs } from '../core/time.ts';
import { memberOrderOf } from './member-order.ts';

test('`startsAfter` stops waiting for a member that is not ready, and `dependsOn` does not', async () => {
  const members: Role['members'] = { n2: { startsAfter: ['n1'] }, n3: { dependsOn: ['n1'] } };
  const system = { roles: { [soleRole]: { members } } } as unknown as System;
  const topology = topologyOf({ nodes: 3 });
  const order = memberOrderOf({ system, topology, readyTimeoutMs: 6 }, hostClock)!;
  const started: string[] = [];
  const turns = topology.nodes.map((node) => order.turnOf(node).then(() => started.push(node)));
  await nextTurn();
  expect(started).toEqual(['n1']);

  const ready = Promise.withResolvers<void>();
  order.onLaunch('n1' as NodeId, ready.promise);
  await turns[1];
  await nextTurn();
  expect(started).toEqual(['n1', 'n2']);

  ready.resolve();
  await turns[2];
  expect(started).toEqual(['n1', 'n2', 'n3']);
});

test('a seed gets time for its election before others join it', async () => {
  const roles = { [soleRole]: { members: { n2: { dependsOn: ['n1'] } } } };
  const system = { roles } as unknown as System;
  const topology = topologyOf({ nodes: 2 });
  const order = memberOrderOf({ system, topology, readyTimeoutMs: 50 }, hostClock)!;
  const readyNs = hostClock.now();
  order.onLaunch('n1' as NodeId, Promise.resolve());
  await order.turnOf('n2' as NodeId);
  expect(hostClock.now() - readyNs).toBeGreaterThan(25 * nsPerMs);
});
