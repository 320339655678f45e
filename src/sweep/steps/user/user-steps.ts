/** Turns the user's scenarios into steps of the sweep. */
import { isReplicated } from '../../../../nemeses/roles.ts';
import { usageError } from '../../../core/errors.ts';
import { scenarioStepName } from '../../../core/model/scenarios.ts';
import { withTraffic } from '../../../core/model/seen-traffic.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { ScenarioDefinition } from '../../../core/seams/scenario.ts';
import { nearestHint } from '../../../core/text/nearest.ts';
import { scenarioContextOf } from '../../context/context.ts';
import { faultRolesOf } from '../../planner/system.ts';
import { familiesOf, impossible } from '../../step-spec.ts';
import type { Step, StepDefinition } from '../../step.ts';
import { runScenarioRounds } from './run-rounds.ts';

/** Each is a family, so that all of them are in the first round. */
export const userScenarios: StepDefinition = {
  name: 'scenario',
  manuals: [
    {
      ids: ['scenario:NAME'],
      what: 'Your [scenario](docs/guides/scenarios.md) NAME runs',
      page: 'docs/guides/scenarios.md',
    },
  ],
  family: 'each scenario',
  nemeses: [],
  steps({ resolved, topology, used }) {
    const roles = faultRolesOf(used ? withTraffic(topology.roles, used) : topology.roles);
    return (resolved.sweep?.scenarios ?? []).map((each) =>
      stepOfScenario(each, roles, familiesOf(resolved.nemeses)),
    );
  },
};

/** `roles` are those that allow faults. A script may use any nemesis of its run. */
export function stepOfScenario(
  definition: ScenarioDefinition,
  roles: readonly RoleNodes[],
  optionalFaults: readonly string[] = [],
): Step {
  const { nodesMin = 1, faults = [] } = definition.needs ?? {};
  const name = scenarioStepName(definition.name);
  const role = mainRoleOf(definition, roles);
  return {
    name,
    kind: name.fault,
    target: name.target,
    role,
    family: name.id,
    faults: faults.map((family) => ({ family, target: 'any', role })),
    optionalFaults,
    condition: 'the script runs to its end',
    obstacle: role.nodes.length < nodesMin ? impossible(`it needs ${nodesMin} nodes`) : undefined,
    seconds: 6 * (definition.repeat ?? 1),
    run: (controls) => runScenarioRounds(controls, definition, scenarioContextOf(controls, role)),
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
