/** Decides whether a step can run, and lists those that cannot. */
import { nemeses } from '../../../nemeses/registry.ts';
import { present } from '../../core/data/present.ts';
import { isUserScenario } from '../../core/model/scenarios.ts';
import { withoutLeader } from '../../core/model/sweep.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { Nemesis } from '../../core/seams/nemesis.ts';
import { reachOf } from '../../run/external/reach.ts';
import { skippedByOption, whySkipped } from '../../run/plan/sweep-settings.ts';
import { beyondPromise } from '../../run/promises/unpromised-faults.ts';
import { familiesOf, impossible, type Obstacle, type StepSpec } from '../step-spec.ts';
import type { SelectedSteps, Step } from '../step.ts';
import { isSkipped } from './skip.ts';
import type { SweptSystem } from './system.ts';

export function obstacleOf(step: StepSpec, system: SweptSystem): Obstacle | undefined {
  const unpromised = whyUnpromised(step, system);
  if (unpromised !== undefined) return { cause: 'unpromised', why: unpromised };
  if (isSkipped(step, system)) return { cause: 'skipped', why: skippedByOption };
  // A step that is not wanted lacks its nemesis, which would hide the real reason.
  if (step.obstacle !== undefined && step.obstacle.cause !== 'impossible') return step.obstacle;
  if (step.needsLeader && !system.hasLeader(step.role!)) return impossible(withoutLeader);
  if (needsElection(step) && step.role && system.hasKeyLeaders?.(step.role))
    return impossible('each key has its own leader');
  const reasons = step.faults.map(({ family, role }) => whyNotInjectable(family, role, system));
  return impossible(reasons.find((why) => why !== undefined)) ?? step.obstacle;
}

function whyUnpromised(step: StepSpec, system: SweptSystem): string | undefined {
  const { unpromised = {} } = system.resolved.sweep!;
  const { values = {} } = system.plan.promises ?? {};
  if (values.failover === false && needsElection(step))
    return beyondPromise({ name: 'failover', value: false });
  return Object.entries(unpromised).find(([word]) => isSkipped(step, system, [word]))?.[1];
}

const needsElection = ({ needsLeader, name, faults }: StepSpec): boolean =>
  (needsLeader === true && name.isScenario === true) || familiesOf(faults).includes('succession');

export function whyNotInjectable(
  family: string,
  role: RoleNodes | undefined,
  { plan, resolved, topology, unavailable }: SweptSystem,
): string | undefined {
  if (resolved.sweep?.skip?.includes(family)) return whySkipped(family, resolved.sweep);
  const usable = resolved.nemeses.find((each) => each.family === family);
  const nemesis = usable ?? Object.values<Nemesis>(nemeses).find((each) => each.family === family);
  const reached = nemesis && reachOf(nemesis, resolved.system, topology).roles;
  const outOfReach = reached?.find(({ name }) => name === role?.name)?.why;
  if (usable === undefined)
    return outOfReach ?? `the runtime ${plan.runtime} cannot inject it into this system`;
  if (plan.nodes < (usable.nodesMin ?? 1)) return `it needs ${usable.nodesMin} nodes`;
  return (
    usable.needs.map((need) => unavailable[need]).find((why) => why !== undefined) ?? outOfReach
  );
}

export const learnsCrashPoints = (system: SweptSystem): boolean =>
  system.resolved.sweep?.only === undefined &&
  whyNotInjectable('crash-point', undefined, system) === undefined;

export const selectRunnable = (steps: readonly Step[], system: SweptSystem): SelectedSteps =>
  selectSteps(steps, (step) => obstacleOf(step, system));

/** The steps of a table are listed by their reason, of which there are few. */
export function selectSteps(
  all: readonly Step[],
  obstacleFor: (step: Step) => Obstacle | undefined,
): SelectedSteps {
  const obstacles = new Map(all.map((step) => [step, obstacleFor(step)]));
  const steps = all.filter((step) => obstacles.get(step) === undefined);
  const rows = Map.groupBy(
    all.filter((step) => obstacles.get(step) !== undefined),
    (step) =>
      step.name.group === undefined || step.name.isCustom ? step : obstacles.get(step)!.why,
  );
  // `kill` stands for its steps only if none of them runs.
  const tried = new Set(steps.map(({ name }) => name.fault));
  const labelOf = ({ name, kind, target }: Step): string =>
    [kind, target].includes(name.fault) && !tried.has(name.fault) && !isUserScenario(name)
      ? name.fault
      : name.id;

  const notTried = Array.from(rows.values(), (same) => {
    const first = same[0]!;
    const labels = [...new Set(same.map(labelOf))].join(', ');
    const row =
      first.name.group === undefined
        ? first.name
        : {
            id: first.name.id,
            fault: labels,
            target: '',
            ...present({ isCustom: first.name.isCustom }),
          };
    return { ...row, ...obstacles.get(first)!, steps: same.map(({ name }) => name.id) };
  });
  return { steps, notTried };
}
