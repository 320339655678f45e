/**
 * The scripts of the steps that withdraw the name of a node or change its address.
 *
 * Both leave a bare majority, since a spare node would hide the failure. Not every correct system
 * serves in that state. So a failure is a violation only if the same nodes do serve without the
 * fault, and their look-ups or connections show that the fault is the cause.
 */
import { whyImmovable, whyPinned, type CallersOf } from '../../../nemeses/name-use.ts';
import { majorityOf, type NodeId } from '../../core/model/ids.ts';
import type { Leftover } from '../../core/model/sweep.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { nameCacheSecondsMax, type MoveProgress } from '../../core/seams/names.ts';
import type { RoleMembers, StepControls } from '../controls.ts';
import type { TrafficWindow } from '../traffic.ts';

const pollMs = 200;
/** Time for the writes of every node's clients, and for a started node to contact its peers. */
const holdSeconds = 1;
/** So many writes at other nodes, and none at one, are not the chance of a busy host. */
const steadyWritesMin = 20;

/** The members whose names their peers have looked up. */
export const namedMembers = ({ nodes }: RoleNodes, callersOf: CallersOf): NodeId[] =>
  nodes.filter((node) => callersOf(node).byName.some((caller) => nodes.includes(caller)));

/** Stops a minority and withdraws its names. Another member must then start and serve. */
export async function startWithoutNames(controls: StepControls, role: RoleNodes): Promise<void> {
  const { callers, names } = controls.environment.naming!;
  const named = namedMembers(role, await callers());
  const { order, scope } = await followersFirst(controls, role, (node) => named.includes(node));
  const stopped = order.slice(0, minorityOf(role));
  const peer = order[stopped.length]!;
  const aim = { target: 'minority', ...scope, order } as const;
  const down = stopped.join(' and ');
  const restartSeconds = controls.timings.restartSecondsMax();
  const wasLookedUp = async (): Promise<boolean> =>
    (await names.lookUps()).some(({ to, failures }) => stopped.includes(to) && failures > 0);

  await controls.faults.start('unresolved-name', aim);
  // The others must first notice the loss, or a dynamic quorum would lose two members at once.
  if (!(await awaitWrite(controls, stopped, controls.timings.failoverSecondsMax(role)))) {
    controls.miss(`no write was accepted while ${down} stayed down`);
    return controls.faults.stop('unresolved-name');
  }
  await controls.faults.start('unresolved-name', { ...aim, peer });
  // A node may retry a look-up for a while, and then start without it.
  const failure = await whyNotServing(controls, peer, restartSeconds + nameCacheSecondsMax);
  if (!(await wasLookedUp())) controls.miss(`no node looked up ${down} during the outage`);
  else if (failure === undefined) controls.observe(`${peer} started while ${down} did not resolve`);
  else {
    await controls.faults.start('unresolved-name', { ...aim, peer, resolves: true });
    if ((await whyNotServing(controls, peer, restartSeconds)) === undefined) {
      const summary = `${peer} cannot rejoin while the name of a stopped peer (${down}) does not resolve: ${failure}; it rejoins if that peer is down and its name resolves`;
      report(controls, role, { type: 'needs-peer-name', summary, isCertain: true });
    } else controls.miss(`${peer} does not rejoin without ${down}, even if all names resolve`);
  }
  await controls.faults.stop('unresolved-name');
}

/** Waits for a restarted node to respond, and then for a write. */
async function whyNotServing(
  controls: StepControls,
  node: NodeId,
  secondsMax: number,
): Promise<string | undefined> {
  const { nodes } = controls.environment.naming!;
  const limit = `${Math.round(secondsMax)} s`;
  const hasExited = async (): Promise<boolean> => (await nodes.state(node)) === 'dead';
  const hasStarted = async (): Promise<boolean> =>
    (await hasExited()) || (await nodes.status(node)) !== undefined;
  if (!(await controls.waitFor(hasStarted, secondsMax, pollMs)))
    return `it was not ready within ${limit}`;
  await controls.wait(holdSeconds);
  if (await hasExited()) return 'it exited';
  const isServing = await awaitWrite(controls, [], secondsMax);
  return isServing ? undefined : `no write was accepted within ${limit}`;
}

/** Moves a follower, and cuts off a minority of the others, so that every quorum needs it. */
export async function moveNeededNode(controls: StepControls, role: RoleNodes): Promise<void> {
  const { callers, names, nodes } = controls.environment.naming!;
  const callersOf = await callers();
  const isMovable = (node: NodeId): boolean => whyImmovable(node, callersOf(node)) === undefined;
  const { order, scope } = await followersFirst(controls, role, isMovable);
  const moved = order[0]!;
  const cut = order.slice(1, 1 + minorityOf(role));
  const groups = [cut, order.filter((node) => !cut.includes(node))];
  const partition = { groups, mode: 'blackhole', order } as const;

  await controls.faults.start('partition', partition);
  const before = controls.traffic.fromNow();
  const survivesCut = await awaitWrite(controls, cut, controls.timings.failoverSecondsMax(role));
  await controls.wait(holdSeconds);
  const writers = [...before.acceptedWritesAt.keys()].filter((node) => !cut.includes(node));
  await controls.faults.stop('partition');
  if (!survivesCut) return controls.miss(`no write was accepted without ${cut.join(' and ')}`);
  await controls.until(
    'the nodes had settled',
    () => nodes.areSettled(),
    controls.timings.restartSecondsMax(),
    pollMs,
  );

  const { type } = await controls.faults.start('new-address', { target: 'one', ...scope, order });
  const hasStarted = async (): Promise<boolean> =>
    (await names.undoIfPinned(moved)) ||
    (await nodes.state(moved)) === 'dead' ||
    (await nodes.areSettled());
  if (type === 'ok') {
    controls.record.isFinal = true;
    // A cluster that does not settle is what the move is meant to find.
    await controls.lastUntil(hasStarted, secondsToFollow(controls), pollMs);
    if (await names.undoIfPinned(moved)) controls.miss(whyPinned(moved));
    else if ((await nodes.state(moved)) !== 'dead') {
      await controls.faults.start('partition', partition);
      await judgeMove(controls, role, { moved, cut, writers });
      await controls.faults.stop('partition');
    }
  }
  await controls.faults.stop('new-address');
  if (controls.record.observed !== undefined) await warnOfOldAddress(controls, role, moved);
}

/** Healing has waited for caches. The old address is harmless if the moved node dials its peers. */
async function warnOfOldAddress(
  controls: StepControls,
  role: RoleNodes,
  moved: NodeId,
): Promise<void> {
  const { stale, ageSeconds } = await progressOf(controls, moved);
  if (stale.length === 0 || ageSeconds < nameCacheSecondsMax) return;
  const summary = `${stale.join(' and ')} dialled only the old address of ${moved} in the ${Math.round(ageSeconds)} s after it moved, although writes continued`;
  report(controls, role, { type: 'stale-address', summary, isCertain: false });
}

const progressOf = async ({ environment }: StepControls, moved: NodeId): Promise<MoveProgress> =>
  (await environment.naming!.names.moves()).find(({ node }) => node === moved)!;

interface BareMajority {
  readonly moved: NodeId;
  readonly cut: readonly NodeId[];
  /** The nodes that accepted writes under the same cut before the move. */
  readonly writers: readonly NodeId[];
}

async function judgeMove(
  controls: StepControls,
  role: RoleNodes,
  { moved, cut, writers }: BareMajority,
): Promise<void> {
  const { placement } = controls.environment;
  const progress = (): Promise<MoveProgress> => progressOf(controls, moved);
  const window = controls.traffic.fromNow();
  // The moved node still reaches its peers, so its own clients may be served while theirs are not.
  // But where only a leader accepts writes, that may be another node by now.
  const mustWrite = writers.length > 1 && placement.presumedLeader() === undefined ? writers : [];
  const failsWrites = (node: NodeId): boolean =>
    !hasWrite(controls, window, cut) ||
    (mustWrite.includes(node) && !window.acceptedWritesAt.has(node));
  const stuckNodes = async (): Promise<NodeId[]> =>
    (await progress()).stale.filter((node) => !cut.includes(node) && failsWrites(node));
  const isServing = async (): Promise<boolean> =>
    hasWrite(controls, window, cut) && (await stuckNodes()).length === 0;

  await controls.wait(holdSeconds);
  const cachedSeconds = Math.min((await progress()).ageSeconds, nameCacheSecondsMax);
  const serves = await controls.waitFor(isServing, secondsToFollow(controls) - cachedSeconds, 1000);
  const { oldAddress, newAddress, ageSeconds } = await progress();
  const without = cut.join(' and ');
  if (serves) {
    const evidence = `${moved} moved from ${oldAddress} to ${newAddress}, and writes continued without ${without}`;
    return controls.observe(evidence);
  }
  const [stuck] = await stuckNodes();
  if (stuck === undefined)
    return controls.miss(`writes stopped without ${without}, but no node kept the old address`);
  const summary = `${stuck} keeps the old address of ${moved}: ${Math.round(ageSeconds)} s after ${moved} moved to ${newAddress}, it had dialled only ${oldAddress}, and accepted no write without ${without}`;
  const othersServed = window.writesAcceptedElsewhere(cut) >= steadyWritesMin;
  report(controls, role, { type: 'stale-address', summary, isCertain: true, othersServed });
}

const secondsToFollow = ({ timings }: StepControls): number =>
  nameCacheSecondsMax + timings.restartSecondsMax();

const minorityOf = ({ nodes }: RoleNodes): number => nodes.length - majorityOf(nodes.length);

/** The members with the known or presumed leader last, except that a suitable one comes first. */
async function followersFirst(
  controls: StepControls,
  role: RoleNodes,
  suits: (node: NodeId) => boolean,
): Promise<RoleMembers> {
  const members = await controls.membersOf(role);
  const { order } = members;
  const first = order.find(suits) ?? order[0]!;
  return { ...members, order: [first, ...order.filter((node) => node !== first)] };
}

/** Waits for a write that begins from now on, and that none of `excluded` accepts. */
function awaitWrite(
  controls: StepControls,
  excluded: readonly NodeId[],
  secondsMax: number,
): Promise<boolean> {
  const window = controls.traffic.fromNow();
  // A client may first have to give up on a node.
  const seconds = secondsMax + controls.environment.operationTimeoutSeconds;
  return controls.waitFor(() => hasWrite(controls, window, excluded), seconds);
}

/** Always true for a workload that only reads. */
const hasWrite = (
  { traffic }: StepControls,
  window: TrafficWindow,
  excluded: readonly NodeId[],
): boolean => traffic.writes === 0 || window.writesAcceptedElsewhere(excluded) > 0;

/** The finding is titled by the role, so that it has one fingerprint for every seed. */
function report(
  { environment }: StepControls,
  { name }: RoleNodes,
  finding: Omit<Leftover, 'from' | 'to'>,
): void {
  environment.naming!.report({ ...finding, from: name, to: name });
}
