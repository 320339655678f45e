/**
 * Defines steps that hit the nodes of a role: one for each role that they suit, and each target.
 */
import type { FaultValue } from '../../nemeses/fault-values.ts';
import { stepName } from '../core/model/step-id.ts';
import type { SweepStep } from '../core/model/sweep.ts';
import type { RoleNodes } from '../core/model/topology.ts';
import type { ScenarioCluster, ScenarioContext } from '../core/seams/scenario.ts';
import { namesOf } from '../run/sweeps/skipped-faults.ts';
import { scenarioContextOf } from './context/context.ts';
import type { StepControls } from './controls.ts';
import { interleaved } from './planner/order.ts';
import { isHeldTo } from './planner/promises-at-risk.ts';
import {
  leadershipOf,
  survivesOneLoss,
  targetRolesOf,
  type LeaderKnowledge,
  type SweptSystem,
} from './planner/system.ts';
import { familiesOf, impossible, type Obstacle, type StepSpec } from './step-spec.ts';
import type { Step, StepDefinition, StepManual } from './step.ts';

/** Where one step of a definition hits. */
export interface StepAim<Target extends string = string> {
  readonly role: RoleNodes;
  readonly target: Target;
  readonly leadership: LeaderKnowledge;
  /** Whether another node is expected to take over from a lost leader. */
  readonly failsOver: boolean;
}

/** dsp's own scripts get the context of a user's, and the sweep's measurements and record. */
export interface ScriptContext<Target extends string = string>
  extends Omit<ScenarioContext, 'cluster'>, StepAim<Target> {
  readonly cluster: Omit<ScenarioCluster, 'inject'> & {
    /** Users' fields are checked when they are passed, and dsp's own by the compiler too. */
    inject<Family extends string>(nemesis: Family, fields: FaultValue<Family>): Promise<void>;
  };
  readonly controls: StepControls;
}

type StepTraits = Partial<
  Omit<StepSpec, 'name' | 'kind' | 'target' | 'role' | 'faults' | 'aliases'>
>;

export interface RoleStep<Target extends string = string> extends StepTraits {
  /** A step's id is `NAME:TARGET`, with the role between them if the system has roles. */
  readonly name: string;
  /** A step with one target needs no `ids`. */
  readonly manual: Omit<StepManual, 'ids'> & Partial<StepManual>;
  /** One, or several with the harshest first. `leader` needs nodes that name one. */
  readonly target: Target | ((role: RoleNodes) => readonly Target[]);
  /** Its table in the results, and by default its family. */
  readonly group: string;
  /** What the columns of that table are. Without any, steps are listed with what they observed. */
  readonly columns?: 'faults' | 'targets';
  /** Without a target, a fault has that of the step. */
  readonly faults: readonly {
    readonly family: string;
    readonly target?: string | ((role: RoleNodes) => string);
  }[];
  /** False if it means nothing for the role. It is then neither run nor listed. */
  appliesTo?(role: RoleNodes, system: SweptSystem): boolean;
  /** Why it cannot run although it applies, such as `it needs 5 nodes`. The run prints that. */
  whyNot?(role: RoleNodes, system: SweptSystem): string | Obstacle | undefined;
  /** The traits that differ between its steps. */
  traits?(aim: StepAim<Target>, id: string): StepTraits;
  run(context: ScriptContext<Target>): Promise<void>;
}

export function defineStep<const Target extends string>(
  definition: RoleStep<Target>,
): StepDefinition {
  const { name, group, family = group, faults, optionalFaults = [], target, manual } = definition;
  const targetsOf = typeof target === 'function' ? target : () => [target];
  return {
    name,
    family,
    manuals: [{ ids: [typeof target === 'string' ? stepName(name, target) : name], ...manual }],
    nemeses: [...new Set([...familiesOf(faults), ...optionalFaults])],
    steps(system) {
      const ofRoles = targetRolesOf(system)
        .filter((role) => definition.appliesTo?.(role, system) ?? true)
        .map((role) => targetsOf(role).map((each) => stepOfRole(definition, system, role, each)));
      return interleaved(ofRoles);
    },
  };
}

export function stepOfRole<Target extends string>(
  definition: Omit<RoleStep<Target>, 'manual'>,
  system: SweptSystem,
  role: RoleNodes,
  target: Target,
): Step {
  const hasRoles = system.plan.roles !== undefined;
  const mayFailOver = survivesOneLoss(role) && system.plan.promises?.values.failover !== false;
  const failsOver = mayFailOver || isHeldTo('failover', role, system);
  const aim = { role, target, failsOver, leadership: leadershipOf(system, role) };
  const name = cellOf(definition, hasRoles ? [role.name] : [], target);
  const why = definition.whyNot?.(role, system);
  const faults = definition.faults.map(({ family, target: hit = target }) => ({
    family,
    target: typeof hit === 'function' ? hit(role) : hit,
    role,
  }));
  const words = [definition.name, name.fault, ...familiesOf(faults)];
  return {
    family: definition.group,
    needsLeader: target === 'leader',
    ...definition,
    ...definition.traits?.(aim, name.id),
    name,
    kind: definition.name,
    target,
    role,
    faults,
    aliases: hasRoles ? aliasesInRole(words, aim, system) : [],
    obstacle: typeof why === 'object' ? why : impossible(why),
    run: (controls) => definition.run({ ...scenarioContextOf(controls, role), ...aim, controls }),
  };
}

function cellOf(
  { name, group, columns }: Pick<RoleStep, 'name' | 'group' | 'columns'>,
  role: readonly string[],
  target: string,
): SweepStep {
  const [column, row] = columns === 'targets' ? [target, name] : [name, target];
  return {
    id: stepName(name, ...role, target),
    fault: column,
    target: [...role, row].join(' '),
    group,
    ...(columns === undefined && { isScenario: true }),
  };
}

/**
 * `words` begin with the definition's name. Without its role, an id names that step of every role,
 * and what a part of a joint role need not survive, the whole need not either.
 */
function aliasesInRole(
  words: readonly string[],
  { role, target }: StepAim,
  { plan }: SweptSystem,
): string[] {
  const scopes = namesOf(role).map((name) => [name]);
  const inRole = (...rest: string[]) =>
    words.flatMap((word) => scopes.map((scope) => stepName(word, ...scope, ...rest)));
  const ids = [[], ...scopes].map((scope) => stepName(words[0]!, ...scope, target));
  // A role that is not declared as replicated is skipped by the target `all`, whichever targets
  // its traffic gives it. No step of a replicated role skews all clocks, so that word is free too.
  const isDeclared = plan.roles!.some(({ name, replicated }) => name === role.name && replicated);
  const ofDeclared = words.includes('clock') ? inRole('all') : [];
  const ofOthers = [...words.map((word) => stepName(word, 'all')), ...inRole('all')];
  return [...ids, ...inRole(), ...(isDeclared ? ofDeclared : ofOthers)];
}
