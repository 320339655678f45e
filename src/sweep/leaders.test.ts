import { expect, test } from 'vitest';
import type { NodeId } from '../core/model/ids.ts';
import type { NodeStatus } from '../core/seams/node.ts';
import { topologyOf } from '../core/model/topology.ts';
import type { ActiveRun } from '../run/phases/active-run.ts';
import { LeaderSurvey } from './leaders.ts';
import { role, ToyCluster } from './toy-cluster.fixture.ts';

const run = { resolved: { system: {} }, cluster: { topology: topologyOf({ nodes: 3 }) } };

test.each([
  [7, true],
  [0, false],
])('statuses with generation %i are awaited if they time out', async (generation, expected) => {
  let requests = 0;
  const statusOf = async (node: NodeId): Promise<NodeStatus | undefined> =>
    ++requests > 2 * role.nodes.length ? ({ node, generation } as NodeStatus) : undefined;
  const system = await new ToyCluster({ environment: { statusOf } }).run((controls) =>
    new LeaderSurvey(controls).systemOf(run as ActiveRun, undefined),
  );
  expect(system.hasGenerations!(role)).toBe(expected);
});
