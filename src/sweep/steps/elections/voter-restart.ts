/**
 * A voter restarts between two candidates of one generation. If it has forgotten its vote, or the
 * generation, both win.
 *
 * n1 leads generation 4 and is killed. n2 wins generation 5 with the vote of n3, which is killed
 * before it learns more. n2 is cut off. n1 restarts, still in generation 4, and n3 a little later.
 * So n1 times out first, and asks n3 for its vote in generation 5.
 */
import type { NodeStatus } from '../../../core/seams/system.ts';
import { electionScenario } from './election-scenario.ts';
import { bothOf, exceptNodes, groupText, type Stage } from './stage.ts';
import { Unreached } from '../../unreached.ts';
import { electUnheard, slowElection, type UnheardLeader } from './unheard-leader.ts';

/** As shares of an election. The voter must be listening when the candidate times out. */
const headStarts = [0.5, 0, 0.35, 0.65, 0];

/**
 * Some servers, such as etcd, report no status until they have a leader. No attempt can then prove
 * its situation or pause the voters in time, so each of these is tried once.
 */
const blindHeadStarts = headStarts.filter((share) => share > 0);
const blindAttemptsByStep = new WeakMap<object, number>();

function headStartOf({ controls }: Stage, attempt: number): number {
  const blindAttempts = blindAttemptsByStep.get(controls.record);
  if (blindAttempts !== undefined) return blindHeadStarts[blindAttempts]!;
  return headStarts[attempt % headStarts.length]!;
}

export const voterRestart = electionScenario({
  name: 'voter-restart',
  what: 'A node votes, and is killed before it hears from the winner. After its restart, another candidate of the same generation asks for its vote',
  finds: 'the vote or the generation is not stored on disk',
  group: 'votes',
  condition: 'a voter restarts between two candidates of one generation',
  faults: ['leader', 'follower', 'majority'].map((target) => ({ family: 'kill', target })),
  needs: { generations: true },
  optionalFaults: ['pause'],
  concernsLoyalty: true,
  seconds: 25,
  attemptsMax: 8,
  async play(stage, attempt) {
    const { controls, minority, load } = stage;
    const election = await electFirstCandidate(stage, attempt);
    const { leader, voters } = election;
    const others = [...minority, ...voters];
    await load.strand(leader.node, 4);
    await stage.connect([others]);
    stage.restart();
    if (headStartOf(stage, attempt) === 0) await freezeVoters(stage, election);
    const second = await awaitSecondCandidate(stage, election);
    controls.record.suspect = leader.node;
    const next = await stage.commit(others, 4, stage.first);
    // A voter with an entry of the new generation refuses the old leader in any case.
    if (!election.wasInTime && voters.includes(next.node))
      throw new Unreached(`${leader.node} may have reached ${groupText(voters)} before the kill`);
    return `${leader.node} won generation ${leader.generation}; ${groupText(voters)} restarted after voting, and ${second.node} was a candidate in the same generation`;
  },
});

async function electFirstCandidate(stage: Stage, attempt: number): Promise<UnheardLeader> {
  const { controls, role, first, majority, minority } = stage;
  const delays = slowElection(stage, attempt);
  await stage.connect([role.nodes], delays);
  // One follower loses the leader early, because a split vote would use up the generation. But a
  // loyal voter would refuse a candidate that is much too early.
  const isLoyal = controls.timings.loyalRoles.has(role.name) || attempt % 3 === 2;
  const cutting = stage.connect([majority, exceptNodes(role.nodes, majority[0]!)], delays);
  await bothOf(cutting, controls.wait((isLoyal ? 0.35 : 0.7) * stage.electionSeconds));
  await stage.kill(minority);
  const lateSeconds = stage.electionSeconds * headStartOf(stage, attempt);
  return electUnheard(stage, delays, { lateSeconds, generationMax: first.generation + 1 });
}

/**
 * Pauses the voters from their start until the candidate stands. Where a timeout counts ticks, that
 * gives the candidate its head start however long each node takes to start.
 */
async function freezeVoters(stage: Stage, { leader, voters }: UnheardLeader): Promise<void> {
  const { controls, role, minority, electionSeconds } = stage;
  const { environment, timings } = controls;
  const allowed = environment.nodesAllowing({ family: 'pause', target: 'follower', role });
  if (allowed.length === 0 || !environment.canInject('pause')) return;
  const areUp = async (): Promise<boolean> =>
    (await stage.statusesOf(voters)).length === voters.length;
  if (!(await controls.waitFor(areUp, timings.restartSecondsMax()))) return;
  await stage.pause(...voters);
  await stage.watch(
    minority,
    (statuses) => statuses.find(({ generation }) => generation >= leader.generation),
    3 * electionSeconds,
  );
  await stage.resume();
}

/**
 * A follower sends nothing by itself. So a node that enters the voters' generation, while they are
 * still in it, has asked for their votes.
 */
async function awaitSecondCandidate(
  stage: Stage,
  { leader, voters, wasInTime }: UnheardLeader,
): Promise<NodeStatus> {
  const { controls, minority } = stage;
  const hasMoved = ({ node, generation }: NodeStatus): boolean =>
    generation >= leader.generation + (voters.includes(node) ? 1 : 0);
  const seen = { hasEarlyStatus: false };
  const isEarly = (status: NodeStatus): boolean =>
    status.leader === undefined || status.generation <= leader.generation;
  const moved = await stage.watch(
    [...minority, ...voters],
    (statuses) => {
      seen.hasEarlyStatus ||= statuses.some(isEarly);
      return statuses.some(hasMoved) ? statuses : undefined;
    },
    controls.timings.restartSecondsMax(),
    20,
  );
  const waiting = moved?.filter((each) => voters.includes(each.node) && !hasMoved(each));
  const candidate = moved?.find((each) => hasMoved(each) && each.generation === leader.generation);
  if (candidate !== undefined && waiting?.length === voters.length) return candidate;
  if (seen.hasEarlyStatus) blindAttemptsByStep.delete(controls.record);
  else if (moved && wasInTime && controls.environment.isRealTime) {
    const attempts = (blindAttemptsByStep.get(controls.record) ?? 0) + 1;
    blindAttemptsByStep.set(controls.record, attempts);
    throw new Unreached('the restarted nodes reported no status before their election was over', {
      isFinal: attempts === blindHeadStarts.length,
    });
  }
  throw new Unreached(`no second candidate reached ${groupText(voters)} in the same generation`);
}
