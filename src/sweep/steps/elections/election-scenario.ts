/**
 * Turns the script of an election into a scenario. Timeouts are random, so a script may need
 * several attempts. Some designs rule a situation out, so the run only lists one not reached.
 */
import { backingOf, hasSilentPeers } from '../../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../../controls.ts';
import { survivesOneLoss } from '../../planner/catalogue.ts';
import type { SweptRun } from '../scenario.ts';
import type { Scenario } from '../script.ts';
import { Stage } from './stage.ts';
import { Unreached } from '../../unreached.ts';

export interface ElectionScript extends Pick<Scenario, 'name' | 'group' | 'condition'> {
  /** Besides those of the links. */
  readonly faults?: Scenario['faults'];
  readonly needs?: {
    readonly nodesMin?: number;
    readonly oddNodes?: true;
    readonly generations?: true;
  };
  readonly attemptsMax: number;
  /** It calls `replaceLeader` before it needs the time of an election. */
  readonly measuresElection?: true;
  /** Resolves with the evidence that the situation arose. Attempts count from 0. */
  play(stage: Stage, attempt: number): Promise<string>;
}

/** No further attempt begins after this long. */
const retrySecondsMax = 60;

const linkFaults = [
  { family: 'partition', target: 'leader-alone' },
  { family: 'slow-link', target: 'peers' },
];

export const electionScenario = (script: ElectionScript): Scenario => ({
  name: script.name,
  target: 'leader',
  isTimed: true,
  group: script.group,
  condition: script.condition,
  faults: [...linkFaults, ...(script.faults ?? [])],
  appliesTo: (role, { resolved }) =>
    survivesOneLoss(role) &&
    role.hasPeers &&
    role.external !== true &&
    resolved.system.leaderless !== true,
  whyNot: (role, run) => whyNot(script, role, run),
  run: ({ controls, role }) => attemptInTurn(script, controls, role),
});

function whyNot(
  { needs = {} }: ElectionScript,
  role: RoleNodes,
  run: SweptRun,
): string | undefined {
  const { length } = role.nodes;
  if (hasSilentPeers(role) || backingOf(role).alsoFrom)
    return `${role.name} may get its leader from another role`;
  if (!role.servesClients) return `no client writes to ${role.name}`;
  if (length < (needs.nodesMin ?? 0)) return `it needs ${needs.nodesMin} nodes`;
  if (needs.oddNodes && length % 2 === 0) return 'it needs an odd number of nodes';
  if (needs.generations && run.hasGenerations?.(role) === false)
    return '`status` reports no `generation`';
  return undefined;
}

async function attemptInTurn(
  script: ElectionScript,
  controls: StepControls,
  role: RoleNodes,
): Promise<void> {
  const { timings, traffic } = controls;
  if (traffic.writes === 0) return controls.notReached('no write has succeeded');
  const isMeasured = timings.quickestElectionSeconds(role) !== undefined;
  if (!timings.mayFailOver(role) || (!script.measuresElection && !isMeasured)) {
    const why = await whyNoElection(controls, role);
    if (why !== undefined) return controls.notReached(why);
  }
  const seconds = controls.stopwatch();
  for (let attempt = 0; ; attempt++) {
    const result = await onStage(controls, role, (stage) => script.play(stage, attempt));
    if (typeof result === 'string') return controls.observe('scenario', result);
    const isLast = attempt + 1 === script.attemptsMax || seconds() > retrySecondsMax;
    if (result.isFinal || isLast || controls.mustStop()) return controls.notReached(result.message);
  }
}

/** One slow failover must not rule out every scenario, so a role gets a second chance. */
async function whyNoElection(controls: StepControls, role: RoleNodes): Promise<string | undefined> {
  const { timings } = controls;
  if (timings.rolesWithoutElection.has(role.name)) return 'no leader has ever been replaced';
  const failure = await onStage(controls, role, async (stage) => {
    const seconds = controls.stopwatch();
    await stage.replaceLeader(async () => {});
    await stage.elected(stage.majority, stage.first);
    if (!timings.mayFailOver(role)) timings.noteElection(role, seconds());
  });
  if (!timings.mayFailOver(role)) timings.rolesWithoutElection.add(role.name);
  return failure ? failure.message : undefined;
}

async function onStage<Result>(
  controls: StepControls,
  role: RoleNodes,
  play: (stage: Stage) => Promise<Result>,
): Promise<Result | Unreached> {
  const stage = await setStage(controls, role);
  if (stage === undefined) return new Unreached('the nodes agreed on no leader', { isFinal: true });
  await stage.load.hold();
  const seconds = controls.stopwatch();
  const result = await play(stage).catch((error: unknown) => {
    if (error instanceof Unreached) return error;
    throw error;
  });
  await stage.clear();
  // A node that doubles its pause after each failed attempt, as ZooKeeper does, may stay away for
  // as long again as it was cut off. That does not count against the recovery bound.
  await controls.waitFor(() => controls.mustStop() || controls.environment.areSettled(), seconds());
  return result;
}

/** Waits until all nodes are in the generation of one leader, which accepts writes. */
async function setStage(controls: StepControls, role: RoleNodes): Promise<Stage | undefined> {
  const { environment, timings } = controls;
  let stage: Stage | undefined;
  const isSet = async (): Promise<boolean> => {
    if (!(await environment.areSettled())) return false;
    await controls.waitForWrites(2, environment.operationTimeoutSeconds);
    const members = await controls.membersOf(role);
    const first = members.leader && (await environment.statusOf(members.leader));
    if (first?.role === 'leader') stage = new Stage(controls, role, members, first);
    return stage !== undefined;
  };
  await controls.waitFor(isSet, timings.restartSecondsMax());
  return stage;
}
