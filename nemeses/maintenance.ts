/** Turns a maintenance task of a built-in system, such as a compaction, into a nemesis. */
import { z } from 'zod';
import { messageOf } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { MaintenanceTask } from '../src/core/seams/maintenance.ts';
import type { FaultReport, Nemesis } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { nsPerMs, sleep } from '../src/core/time.ts';
import { faultCycle } from './cycle.ts';
import { healingAfterApply } from './heal-after-apply.ts';
import { kill } from './kill.ts';
import { findLeader, leaderEvidence } from './leader.ts';
import { leaderFirst } from './targets.ts';

/** The fields of a `start`. */
interface MaintenanceFault {
  readonly order: readonly NodeId[];
}

/** Well below the interpreter's limit for an operation of a nemesis. */
const taskMsMax = 30_000;
const retryMs = 250;

export function maintenanceNemesis(system: string, family: string, task: MaintenanceTask): Nemesis {
  const draw = (random: Random, nodes: readonly NodeId[]): MaintenanceFault => ({
    order: random.fork('order').shuffle(nodes),
  });
  return healingAfterApply({
    family,
    description: `${task.description} (--system ${system})`,
    needs: task.replacesNode ? ['nodes.kill', 'nodes.replace'] : [],
    schema: {
      variants: (names) => [
        {
          order: z.array(names.node).describe('the nodes to choose from, the preferred one first'),
          target: z.literal('one').optional().describe('a task runs on one node'),
        },
      ],
    },
    onlyFor: system,
    nodesMin: task.nodesMin ?? 1,
    isOneShot: true,
    isOnlyByName: true,
    // Healing a kill would start the node on its old disk, after the cluster has removed it.
    ...(task.replacesNode && { runsAlone: true }),
    options: {},
    generator: ({ random, stability, nodes }) =>
      faultCycle({ random, stability, draw: (drawn) => draw(drawn, nodes) }),
    drawFault: ({ random, nodes }) => draw(random, nodes),
    apply: ({ value }, cluster) => perform(task, value as MaintenanceFault, cluster),
    heal: async (cluster) =>
      task.replacesNode ? kill.heal(cluster) : { outcome: 'installed', evidence: {} },
  });
}

async function perform(
  task: MaintenanceTask,
  { order }: MaintenanceFault,
  { nodes, clock }: Cluster,
): Promise<FaultReport> {
  const skipped = (why: string): FaultReport => ({ outcome: 'skipped', evidence: { why } });
  const { nodesMin = 1, target } = task;
  if (order.length < nodesMin) return skipped(`it needs ${nodesMin} nodes`);
  const leadership = await findLeader(nodes);
  if (target !== 'one' && !leadership.isKnown) return skipped('no node named a leader');
  const ranked = leaderFirst({ order, leader: leadership.leader });
  const node = { one: order[0], leader: ranked[0], follower: ranked[1] }[target]!;
  if ((await nodes.state(node)) !== 'running') return skipped(`${node} was not running`);

  const signal = AbortSignal.timeout(taskMsMax);
  const retry = async <Result>(attempt: () => Promise<Result>): Promise<Result> => {
    for (;;) {
      try {
        return await attempt();
      } catch (error) {
        await sleep(clock, retryMs * nsPerMs);
        if (signal.aborted) throw error;
      }
    }
  };
  // `custom` says that the task may affect more nodes than its target.
  const evidence = {
    ...leaderEvidence(leadership, target === 'leader'),
    custom: true,
    keepsState: true,
  };
  try {
    const result = await task.perform({
      node,
      others: ranked.filter((each) => each !== node),
      addressOf: nodes.address!,
      kill: () => nodes.kill(node),
      async startEmpty() {
        await nodes.empty(node);
        await nodes.restart(node);
      },
      retry,
      signal,
    });
    return { outcome: 'installed', evidence: { ...evidence, after: { [node]: 'done' }, result } };
  } catch (error) {
    const failure = { after: { [node]: 'unconfirmed' }, why: messageOf(error) };
    return { outcome: 'indeterminate', evidence: { ...evidence, ...failure } };
  }
}
