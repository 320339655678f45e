/** Derives a step's id, and its cell in the table of results. */
import type { Plan } from '../../core/model/plan.ts';
import type { SweepStep } from '../../core/model/sweep.ts';
import type { ClusterStep, PointStep, RoleFault } from './step.ts';
import { scenarioStepName } from '../../core/model/scenarios.ts';

const groups: Readonly<Record<RoleFault['fault'], string>> = {
  kill: 'nodes',
  'power-loss': 'nodes',
  pause: 'nodes',
  'slow-crash': 'recovery',
  'kill-again': 'recovery',
  'clock-ahead': 'clocks, restart',
  'clock-back': 'clocks, restart',
  restart: 'clocks, restart',
  partition: 'partitions',
  'kill-successor': 'elections',
  succession: 'elections',
  'catch-up': 'catch-up',
  'catch-up+kill': 'catch-up',
  'slow-link': 'links',
  'flaky-link': 'links',
  'unresolved-name': 'names',
  'new-address': 'names',
  upgrade: 'versions',
};

export const roleCutGroup = 'cuts between roles';

const actionColumns = {
  alone: 'alone',
  repeat: 'repeated',
  kill: 'with kill',
  'catch-up': 'in catch-up',
};

/** The role is named only if the system declares roles. */
export function stepNameOf(step: ClusterStep, plan: Pick<Plan, 'roles'>): SweepStep {
  if (step.fault === 'action') {
    const { family, variant } = step;
    const id = variant === 'alone' ? family : `${family}+${variant}`;
    return { id, fault: actionColumns[variant], target: family, group: 'actions' };
  }
  if (step.fault === 'storm')
    return {
      id: 'storm:all',
      fault: 'storm',
      target: 'all',
      group: 'overlapping faults',
      isScenario: true,
    };
  if (step.fault === 'crash-point') return pointNameOf(step, plan);
  const role = plan.roles === undefined ? [] : [step.role.name];
  if (step.fault === 'scenario') {
    const { name, target, group, definition } = step.scenario;
    if (definition) return scenarioStepName(definition.name);
    const id = [name, ...role, target].join(':');
    return { id, fault: name, target: [...role, target].join(' '), group, isScenario: true };
  }
  if (step.fault === 'role-cut') {
    const { target, from } = step;
    const other = from.length === 1 ? from[0]!.name : undefined;
    const shape = other === undefined ? 'role-alone' : `${target}-from-${other}`;
    return {
      id: ['partition', ...role, shape].join(':'),
      fault: target === 'one' ? 'one node' : 'all nodes',
      target: `${step.role.name} from ${other ?? 'all roles'}`,
      group: roleCutGroup,
    };
  }
  const fault = step.fault === 'slow-crash' ? `slow-${step.crash}` : step.fault;
  // The shapes of partitions are the columns of one row.
  const [column, row] = fault === 'partition' ? [step.target, fault] : [fault, step.target];
  return {
    id: [fault, ...role, step.target].join(':'),
    fault: column,
    target: [...role, row].join(' '),
    group: groups[step.fault],
  };
}

const occasionNouns = { start: 'a start', stop: 'a shutdown', election: 'an election' };

function pointNameOf(step: PointStep, plan: Pick<Plan, 'roles'>): SweepStep {
  const { way, point, occasion, state } = step;
  const source = step.source && stepNameOf(step.source, plan).id;
  const fault = `${way === 'crash' ? point.moment : way}-${point.call}`;
  const target = state === undefined ? point.files : `${point.files}@${state}`;
  const causes = [occasion && occasionNouns[occasion], source].filter(Boolean);
  return {
    id: [source, occasion, `${fault}:${target}`].filter(Boolean).join('+'),
    fault,
    target,
    group: `crash points of ${causes.join(' that follows ') || 'the load'}`,
  };
}
