import { describe, expect, test } from 'vitest';
import { nodeStatusOf } from '../config/definitions/reported-status.ts';
import { settledOf } from '../config/definitions/status.ts';
import type { NodeId } from '../core/model/ids.ts';
import { soleRole } from '../core/model/topology.ts';
import type { ClusterSpec } from '../core/seams/runtime.ts';
import type { NodeStatus } from '../core/seams/system.ts';
import { hostClock } from '../core/time.ts';
import { nodeHealth, type NodeHealth } from './health.ts';
import { openStage } from './nodes.fixture.ts';

const n1 = 'n1' as NodeId;
const isSettled = settledOf({ status: () => ({}) });

/** The node's `status` returns one of `leaders` after another. */
async function healthOf(leaders: unknown[]): Promise<NodeHealth> {
  const { system, launch } = openStage();
  const topology = { roles: [{ name: soleRole, nodes: [n1] }] };
  const spec = { system, topology, statusTimeoutMs: 1000 } as unknown as ClusterSpec;
  const status = async (): Promise<NodeStatus> =>
    nodeStatusOf(n1, { leader: leaders.shift() as string });
  const running = new Map([[n1, await launch(n1)]]);
  return nodeHealth(spec, { clock: hostClock, status }, running, () => {});
}

describe.each([null, ''])('a status with the leader %j', (empty) => {
  test('has not settled, and leaves the last leader known', async () => {
    const health = await healthOf([n1, empty]);
    expect(isSettled([(await health.status(n1))!], 1)).toBe(true);
    const status = (await health.status(n1))!;
    expect(status).toMatchObject({ role: 'member', leader: undefined });
    expect(isSettled([status], 1)).toBe(false);
    expect(health.lastKnownLeader()).toBe(n1);
  });

  test("reaches the user's settled function unchanged", async () => {
    const health = await healthOf([empty]);
    const settled = settledOf({ settled: ([first]) => first!.leader !== empty });
    expect(settled([(await health.status(n1))!], 1)).toBe(false);
  });
});
