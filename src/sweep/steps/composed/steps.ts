/**
 * The steps that are composed of a situation, a fault and an ending (ADR 53). The first round has
 * the hardest cases of the promises, the default depth every pair of parts, and `all` every triple.
 */
import { sweepShard } from '../../../core/model/shard.ts';
import { listsMembers } from '../../../core/model/plan.ts';
import { kindOfStep, parsePlainId, stepName } from '../../../core/model/step-id.ts';
import { composedGroup } from '../../../core/model/sweep.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import { promisesIn } from '../../../core/promises/registry.ts';
import { seededRandom, type Random } from '../../../core/random.ts';
import type { StepPart } from '../../../core/seams/step-parts.ts';
import { isJudgedIn } from '../../../run/promises/promise-account.ts';
import { stepOfRole } from '../../define-step.ts';
import { obstacleOf } from '../../planner/obstacles.ts';
import { interleaved } from '../../planner/order.ts';
import {
  hasPeerLinks,
  survivesOneLoss,
  targetRolesOf,
  type SweptSystem,
} from '../../planner/system.ts';
import type { Step, StepDefinition } from '../../step.ts';
import {
  combinationsOf,
  coveringPairs,
  familiesOfPart,
  nameOf,
  type Combination,
} from './combinations.ts';
import { definitionOf } from './definition.ts';
import { killOfAll, powerLossOfAll } from './faults.ts';
import { namedCombinations } from './named.ts';
import { partsOf } from './parts-of-role.ts';
import { whyNotPlayed } from './play.ts';
import { builtInParts } from './registry.ts';

export const composedSteps: StepDefinition = {
  name: 'SITUATION+FAULT+ENDING',
  manuals: [
    {
      ids: ['SITUATION+FAULT+ENDING:follower'],
      what: 'A node is put into a rare state and hit by a fault, and [no healthy peer repairs it](docs/reference/sweep-steps.md#composed-steps)',
      page: 'docs/reference/sweep-steps.md#composed-steps',
    },
  ],
  family: composedGroup,
  nemeses: [...new Set(builtInParts([], []).flatMap(familiesOfPart))],
  steps: (system) => interleaved(rolesOf(system).map((role) => stepsOf(role, system))),
  named(id, system) {
    if (!namesCombination(id)) return undefined;
    const name = kindOfStep(id);
    return [system, { ...system, used: system.topology.links }]
      .flatMap((each) =>
        rolesOf(each).flatMap((role) =>
          combinationsOf(partsOf(role, each, { everyEvent: true }))
            .filter((parts) => nameOf(parts) === name)
            .map((parts) => stepOf(parts, role, each)),
        ),
      )
      .find((step) => step.name.id === id);
  },
};

/** Every part waits for writes, and the workload `membership` only reads. */
const rolesOf = (system: SweptSystem): RoleNodes[] =>
  listsMembers(system.plan.checks)
    ? []
    : targetRolesOf(system).filter((role) => survivesOneLoss(role) && hasPeerLinks(role));

function stepsOf(role: RoleNodes, system: SweptSystem): Step[] {
  const { plan, resolved } = system;
  const parts = partsOf(role, system);
  const all = combinationsOf(parts);
  const steps = new Map(all.map((each) => [each, stepOf(each, role, system)]));
  // A step that is skipped by its name stays in the plan, so that no other takes its place.
  const skip = resolved.sweep!.skip?.filter((word) => !namesCombination(word));
  const byParts = { ...system, resolved: { ...resolved, sweep: { ...resolved.sweep!, skip } } };
  // Shards must plan the same steps, although their seeds may differ.
  const seed = sweepShard in plan.options ? '' : plan.seed;
  const random = seededRandom(seed).fork(`composed/${role.name}`);
  const ranks = new Map(all.map((each) => [each, random.fork(nameOf(each)).fraction()]));
  const runnable = withoutStandIn(
    all.filter((each) => obstacleOf(steps.get(each)!, byParts) === undefined),
  ).toSorted((a, b) => ranks.get(a)! - ranks.get(b)!);
  const hardest = hardestAmong(runnable, system);
  const covering = coveringPairs(
    hardest,
    runnable,
    placesAmong(partsOf(role, system, { everyEvent: true }), random),
  );
  const chosen = new Set(resolved.sweep!.depth === 'all' ? [...covering, ...runnable] : covering);
  // One step stands for each part that cannot run, so that the result says why. A fault that the
  // run lacks is listed by its plain step.
  const families = new Set([...resolved.nemeses.map(({ family }) => family), ...(skip ?? [])]);
  const blocked = parts
    .filter(
      (part) => part.kind !== 'fault' || familiesOfPart(part).every((each) => families.has(each)),
    )
    .filter((part) => part !== killOfAll && !runnable.some((each) => includes(each, part)))
    .flatMap((part) => all.filter((each) => includes(each, part)).slice(0, 1));
  return [...new Set([...chosen, ...blocked])].map((each, index): Step => {
    const isEssential = hardest.includes(each);
    return Object.assign(steps.get(each)!, {
      isEssential,
      retriesItself: !isEssential,
      lateObstacle: (controls) => whyNotPlayed(controls, each, role, isEssential ? 0 : index),
    } satisfies Partial<Step>);
  });
}

const namesCombination = (word: string): boolean => parsePlainId(word).parts.length === 3;

/** The place of each part among those of its kind, in an order that the seed draws. */
function placesAmong(parts: readonly StepPart[], random: Random): (part: StepPart) => number {
  const shuffled = random.shuffle(parts);
  return ({ kind, name }) =>
    shuffled.filter((each) => each.kind === kind).findIndex((each) => each.name === name);
}

const includes = (parts: readonly StepPart[], part: StepPart): boolean => parts.includes(part);

/** A power loss does all that a kill does, and a crash of all nodes is the slowest fault. */
const withoutStandIn = (runnable: readonly Combination[]): readonly Combination[] =>
  runnable.some(([, fault]) => fault === powerLossOfAll)
    ? runnable.filter(([, fault]) => fault !== killOfAll)
    : runnable;

function hardestAmong(runnable: readonly Combination[], { plan }: SweptSystem): Combination[] {
  const cases = promisesIn(plan.promises?.values ?? {})
    .filter((promise) => isJudgedIn(plan, promise))
    .flatMap(({ definition, value }) => definition.hardestCases?.(value) ?? []);
  const named = (name: string) => runnable.filter((parts) => nameOf(parts) === name);
  return [...new Set(cases.flatMap((names) => names.flatMap(named).slice(0, 1)))];
}

function stepOf(parts: Combination, role: RoleNodes, system: SweptSystem): Step {
  const definition = definitionOf(parts, system.resolved.sweep!.stepParts);
  const step = stepOfRole(definition, system, role, definition.target);
  const [situation, fault] = parts;
  const named = namedCombinations
    .filter(({ parts: [first, second] }) => first === situation && second === fault)
    .flatMap(({ name }) => [
      name,
      stepName(name, definition.target),
      stepName(name, ...parsePlainId(step.name.id).scope),
    ]);
  const aliases = [...(step.aliases ?? []), 'composed', ...parts.map(({ name }) => name), ...named];
  return { ...step, aliases };
}
