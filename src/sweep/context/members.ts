/** Finds the leader and the followers for a script, and changes the leader. */
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { mayPromote, promote } from '../audit/promotion.ts';
import type { StepControls } from '../controls.ts';
import { Unreached } from '../unreached.ts';
import { secondsMaxIn } from './arguments.ts';
import { awaitCheckpoint } from './waits.ts';

/** Election timeouts are random, so another node may win. */
const electionsMax = 3;

export async function awaitLeader(controls: StepControls, role: RoleNodes): Promise<NodeId> {
  if (role.nodes.length === 1) return role.nodes[0]!;
  const secondsMax = controls.timings.restartSecondsMax();
  let leader: NodeId | undefined;
  const isNamed = async (): Promise<boolean> => {
    leader = await controls.environment.leaderOf(role);
    return leader !== undefined;
  };
  if (await controls.waitFor(isNamed, secondsMax)) return leader!;
  throw new Unreached(`no node's status named a leader in ${Math.round(secondsMax)} s`);
}

export async function runningFollowers(controls: StepControls, role: RoleNodes): Promise<NodeId[]> {
  const { leader, order } = await controls.membersOf(role);
  const states = await Promise.all(order.map((node) => controls.environment.stateOf(node)));
  const followers = order.filter((node, index) => node !== leader && states[index] === 'running');
  if (followers.length === 0) throw new Unreached('no follower is running');
  return followers;
}

export async function electNode(
  controls: StepControls,
  role: RoleNodes,
  node: NodeId,
): Promise<void> {
  for (let election = 0; ; election++) {
    await awaitCheckpoint(controls, 'recovery');
    if ((await awaitLeader(controls, role)) === node) return;
    if (!mayPromote(controls.environment, role))
      throw new Unreached('changing the leader needs three replicas, partitions and pauses', {
        isFinal: true,
      });
    if (election === electionsMax) throw new Unreached(`${node} won none of ${election} elections`);
    const secondsMax = Math.min(controls.timings.failoverSecondsMax(role), secondsMaxIn(controls));
    const isMeasured = controls.timings.hasMeasured(role.name);
    // Another attempt would only repeat the wait.
    if (!(await promote(controls, role, node, isMeasured ? secondsMax : undefined)))
      throw new Unreached(`no election took place that ${node} could have won`);
  }
}
