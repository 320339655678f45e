/** Turns the user's scenarios into steps of the sweep. */
import { isReplicated } from '../../../../nemeses/roles.ts';
import { usageError } from '../../../core/errors.ts';
import { scenarioStepName } from '../../../core/model/scenarios.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { ScenarioDefinition } from '../../../core/seams/scenario.ts';
import { nearestHint } from '../../../core/text/nearest.ts';
import type { ClusterStep } from '../../planner/step.ts';
import type { Scenario } from '../script.ts';
import { runScenarioRounds } from './run-rounds.ts';

/** `roles` are those that allow faults. */
export function stepOfScenario(
  definition: ScenarioDefinition,
  roles: readonly RoleNodes[],
): ClusterStep {
  const { nodesMin = 1, faults = [] } = definition.needs ?? {};
  const { fault: name, target, group } = scenarioStepName(definition.name);
  const scenario: Scenario = {
    name,
    target,
    group: group!,
    definition,
    condition: 'the script runs to its end',
    faults: faults.map((family) => ({ family, target: 'any' })),
    appliesTo: () => true,
    whyNot: ({ nodes }) => (nodes.length < nodesMin ? `it needs ${nodesMin} nodes` : undefined),
    run: ({ controls, cluster, until, load, step, audit }) =>
      runScenarioRounds(controls, definition, { cluster, until, load, step, audit }),
  };
  return {
    fault: 'scenario',
    scenario,
    role: mainRoleOf(definition, roles),
    target,
    observes: 'scenario',
  };
}

function mainRoleOf(
  { name, role: wanted }: ScenarioDefinition,
  roles: readonly RoleNodes[],
): RoleNodes {
  const role =
    wanted === undefined
      ? (roles.find(isReplicated) ?? roles[0])
      : roles.find((each) => each.name === wanted);
  if (role !== undefined) return role;
  if (wanted === undefined) throw usageError(`scenario ${name}: no role allows faults`);
  const names = roles.map((each) => each.name);
  throw usageError(
    `scenario ${name}: ${wanted} is not a role that allows faults`,
    nearestHint(wanted, names),
  );
}
