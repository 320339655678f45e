/** Keeps a fault of the leader active until it has provoked what its step must observe. */
import { counted } from '../../../checkers/claims/shown.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { RoleMembers, StepControls } from '../controls.ts';
import type { Condition } from '../planner/step.ts';

/** Enough to change most of the keys in use, so that a read at the old leader meets one. */
const writesWanted = 5;
const moreWritesSecondsMax = 3;
/** Both sides serve clients for at least this long. */
const overlapSeconds = 0.5;

export interface RoleStep {
  readonly role: RoleNodes;
  readonly observes: Condition;
}

/** `members` are from just before the fault, and `fault` is the completion of its `start`. */
export async function outlastLeader(
  controls: StepControls,
  { role, observes }: RoleStep,
  members: RoleMembers,
  fault: Entry,
): Promise<void> {
  if (!controls.environment.provesSteps) return outlastUnobserved(controls, role, members);
  if (observes === 'write-accepted') return controls.wait(overlapSeconds);
  const old = role.nodes.find((node) => node === evidenceOf(fault.value).leader);
  if (old === undefined) return controls.miss('no node was the leader when the fault began');
  if (observes === 'leader-cut') return outlastElection(controls, role, old);
  const successor = await awaitNewLeader(controls, role, old);
  if (successor === undefined) return controls.miss(`no other node took over from ${old}`);

  const writes = await awaitWritesElsewhere(controls, role, old);
  if (writes === 0 && controls.traffic.writes > 0)
    return controls.miss(`${successor} took over from ${old}, but accepted no write`);
  const evidence = `${successor} took over from ${old} and accepted ${counted(writes, 'write')}`;
  if (observes === 'failover' || controls.environment.withoutClients.includes(old))
    return controls.observe(observes, evidence);

  const requests = await awaitRequestsAt(controls, old);
  if (requests === 0) return controls.miss(`${evidence}, but no client asked ${old} after that`);
  controls.observe(observes, `${evidence}; ${old} then got ${counted(requests, 'request')}`);
}

/** For a cut after which a leader may rightly stay, such as one from a role that monitors it. */
export async function outlastElection(
  controls: StepControls,
  role: RoleNodes,
  old: NodeId,
): Promise<void> {
  const { environment, timings } = controls;
  const secondsMax = timings.electionSecondsMax(role);
  const successor = await awaitNewLeader(controls, role, old, secondsMax);
  let evidence = `${old} kept the lead for ${secondsMax.toFixed(1)} s`;
  if (successor !== undefined) {
    const writes = await awaitWritesElsewhere(controls, role, old);
    evidence = `${successor} took over from ${old} and accepted ${counted(writes, 'write')}`;
  }
  if (role.servesClients && !environment.withoutClients.includes(old))
    evidence += `; ${old} then got ${counted(await awaitRequestsAt(controls, old), 'request')}`;
  controls.observe('leader-cut', evidence);
}

/**
 * Resolves with the node that the role's members name instead of `old`, if they do in time.
 * `mayStaySeconds` limits the wait for a failover that need not happen.
 */
export async function awaitNewLeader(
  controls: StepControls,
  role: RoleNodes,
  old: NodeId,
  mayStaySeconds?: number,
): Promise<NodeId | undefined> {
  const { environment, timings } = controls;
  const seconds = controls.stopwatch();
  let leader = old;
  const isReplaced = async (): Promise<boolean> => {
    leader = (await environment.leaderOf(role)) ?? old;
    return leader !== old;
  };
  if (await controls.waitFor(isReplaced, mayStaySeconds ?? timings.failoverSecondsMax(role))) {
    timings.noteElection(role, seconds());
    return leader;
  }
  if (mayStaySeconds === undefined) timings.noteNoFailover(role);
  return undefined;
}

/** Resolves with the number of writes that began from now on, and that other nodes accepted. */
export async function awaitWritesElsewhere(
  controls: StepControls,
  role: RoleNodes,
  node: NodeId,
): Promise<number> {
  const { environment, timings, traffic } = controls;
  // Some workloads only read.
  if (traffic.writes === 0) return 0;
  const window = traffic.fromNow();
  const count = (): number => window.writesAcceptedElsewhere([node]);
  // A client may first have to give up on the node.
  const secondsMax = timings.failoverSecondsMax(role) + environment.operationTimeoutSeconds;
  if (await controls.waitFor(() => count() > 0, secondsMax))
    await controls.waitFor(() => count() >= writesWanted, moreWritesSecondsMax);
  else timings.noteNoFailover(role);
  return count();
}

/**
 * Waits for a read to be sent to the node, and resolves with the number of its requests. Earlier
 * ones do not count: a read that began before a write may miss that write.
 */
export async function awaitRequestsAt(controls: StepControls, node: NodeId): Promise<number> {
  const { environment, traffic } = controls;
  const { readsAt, requestsAt } = traffic.fromNow();
  const wanted = traffic.hasReads ? readsAt : requestsAt;
  await controls.wait(overlapSeconds);
  // The node's clients may all be waiting for an earlier request, and draw a write next.
  await controls.waitFor(() => wanted.has(node), 2 * environment.operationTimeoutSeconds);
  return requestsAt.get(node) ?? 0;
}

/** For plans of older versions, which must replay unchanged. */
async function outlastUnobserved(
  controls: StepControls,
  role: RoleNodes,
  { leader }: RoleMembers,
): Promise<void> {
  const mayElect = leader !== undefined && role.nodes.length >= 3;
  if (mayElect && (await awaitNewLeader(controls, role, leader)) !== undefined)
    await controls.waitForWrites(writesWanted, moreWritesSecondsMax);
  await controls.wait(overlapSeconds);
}
