/**
 * Turns the script of an election into a scenario. Timeouts are random, so a script may need
 * several attempts. Some designs rule a situation out, so the run only lists one not reached.
 */
import type { PatternName } from '../../../../nodes/patterns/registry.ts';
import { backingOf, hasSilentPeers } from '../../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { StepControls } from '../../controls.ts';
import { defineStep, type RoleStep } from '../../define-step.ts';
import { hasPeerLinks, survivesOneLoss, type SweptSystem } from '../../planner/system.ts';
import type { StepDefinition } from '../../step.ts';
import { Unreached } from '../../unreached.ts';
import { follows } from '../patterns/declared.ts';
import { Stage } from './stage.ts';

export interface ElectionScript extends Pick<
  RoleStep,
  'name' | 'group' | 'condition' | 'optionalFaults' | 'seconds'
> {
  /** For the manual: what happens, and a bug that it finds. */
  readonly what: string;
  readonly finds: string;
  /** If present, only a role that follows one of these gets the step. */
  readonly patterns?: readonly PatternName[];
  /** It finds out whether voters are loyal to their leader, or must know that. */
  readonly concernsLoyalty?: true;
  /** Besides those of the links. */
  readonly faults?: RoleStep['faults'];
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

const linkFaults = [
  { family: 'partition', target: 'leader-alone' },
  { family: 'slow-link', target: 'peers' },
];

export const electionScenario = (script: ElectionScript): StepDefinition =>
  defineStep({
    name: script.name,
    manual: manualOf(script),
    target: 'leader',
    retriesItself: true,
    seconds: script.seconds,
    optionalFaults: script.optionalFaults,
    traits: ({ role }) => (script.concernsLoyalty ? { bundle: `voters of ${role.name}` } : {}),
    group: script.group,
    condition: script.condition,
    faults: [...linkFaults, ...(script.faults ?? [])],
    appliesTo: (role, system) =>
      survivesOneLoss(role) &&
      hasPeerLinks(role) &&
      system.resolved.system.leaderless !== true &&
      (script.patterns === undefined || follows(role, system, script.patterns)),
    whyNot: (role, run) => whyNot(script, role, run),
    run: ({ controls, role }) => attemptInTurn(script, controls, role),
  });

const manualOf = ({ what, finds, patterns }: ElectionScript): RoleStep['manual'] =>
  patterns ? { table: 'patterns', patterns, what, finds } : { table: 'elections', what, finds };

function whyNot(
  { needs = {} }: ElectionScript,
  role: RoleNodes,
  run: SweptSystem,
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
  for (let attempt = 0; ; attempt++) {
    const result = await onStage(controls, role, (stage) => script.play(stage, attempt));
    if (typeof result === 'string') return controls.observe(result);
    const isLast = attempt + 1 >= Math.max(2, script.attemptsMax / timings.slowness);
    if (result.isFinal || isLast || controls.mustStop())
      return controls.notReached(result.message, result);
  }
}

/** One slow failover must not rule out every scenario, so a role gets a second chance. */
async function whyNoElection(controls: StepControls, role: RoleNodes): Promise<string | undefined> {
  const { timings } = controls;
  if (timings.rolesWithoutElection.has(role.name)) return 'no leader has ever been replaced';
  const failure = await onStage(controls, role, async (stage) => {
    await stage.replaceLeader(async () => {});
    await stage.elected(stage.majority, stage.first);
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
  await controls.load.hold();
  const seconds = controls.stopwatch();
  const result = await play(stage).catch(async (error: unknown) => {
    if (!(error instanceof Unreached)) throw error;
    return (await stage.outlastStall()) ? new Unreached(error.message, { isFinal: true }) : error;
  });
  await stage.clear();
  // A node that doubles its pause after each failed attempt, as ZooKeeper does, may stay away for
  // as long again as it was cut off. That does not count against the recovery bound.
  await controls.lastUntil(
    () => controls.mustStop() || controls.environment.areSettled(),
    seconds(),
  );
  return result;
}

/** Waits until all nodes are in the generation of one leader, which accepts writes. */
async function setStage(controls: StepControls, role: RoleNodes): Promise<Stage | undefined> {
  const { environment, timings } = controls;
  let stage: Stage | undefined;
  const isSet = async (): Promise<boolean> => {
    if (!(await environment.areSettled())) return false;
    if (!(await controls.load.waitForWrites(2, environment.operationTimeoutSeconds)))
      return controls.mustStop();
    const members = await controls.membersOf(role);
    const first = members.leader && (await environment.statusOf(members.leader));
    if (first?.role === 'leader') stage = new Stage(controls, role, members, first);
    return stage !== undefined;
  };
  return (await controls.waitFor(isSet, timings.restartSecondsMax())) ? stage : undefined;
}
