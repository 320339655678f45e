/** Lists the steps of a cluster's sweep before anything runs, for `--dry-run`. */
import { notTriedText } from '../../core/findings/sweep-table.ts';
import type { Plan } from '../../core/model/plan.ts';
import { calmStep } from '../../core/model/sweep.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { clusterShareOf } from './share.ts';
import { declaredButUntried } from '../cluster/blind-spots.ts';
import { stepNameOf } from './names.ts';
import { assumedCluster, learnsCrashPoints, plannedSteps } from './plan-steps.ts';
import { conditionTextOf } from './step.ts';

export function listClusterSteps(plan: Plan, resolved: ResolvedPlan): string[] {
  const cluster = assumedCluster(plan, resolved);
  const { steps, notTried } = plannedSteps(cluster);
  const share = clusterShareOf(plan, resolved);
  const rows = [
    { id: calmStep.id, condition: 'clients work without a fault' },
    ...(share?.stepsToRun(steps) ?? steps).map((step) => ({
      id: stepNameOf(step, plan).id,
      condition: conditionTextOf(step),
    })),
  ];
  const width = Math.max(...rows.map(({ id }) => id.length));
  return [
    `The steps of ${share ? 'this shard' : 'the sweep'}, and what each must observe:`,
    ...rows.map(({ id, condition }) => `  ${id.padEnd(width)}  ${condition}`),
    ...[...notTried, ...declaredButUntried(cluster)].map(
      (each) => `Not tried: ${notTriedText(each)}`,
    ),
    ...(learnsCrashPoints(cluster)
      ? ['The run adds steps at the points that it sees: crashes, failed calls and hung calls.']
      : []),
    ...(plan.roles
      ? ['The run adds steps for the traffic that it sees within and between roles.']
      : []),
    'It leaves out steps that lack a privilege, or a leader that the nodes name.',
  ];
}
