/**
 * Says which steps of a cluster's sweep must share a cluster.
 *
 * Points are learned, so no other shard may know of one. Each therefore stays with the steps that
 * show it: those of a shutdown with `restart:all`, those of a compaction with `compact`, and those
 * of a recovery with the crash before it.
 */
import type { Plan } from '../../core/model/plan.ts';
import { originOf } from '../cluster-sweep/points/budgets.ts';
import { periodOf } from '../cluster-sweep/points/survey.ts';
import { stepNameOf } from '../cluster-sweep/steps/names.ts';
import type { ClusterStep } from '../cluster-sweep/steps/step.ts';

export const bundleOfPoints = (origin: string): string => `points of ${origin}`;

export function bundleOf(step: ClusterStep, plan: Pick<Plan, 'roles'>): string {
  const { id } = stepNameOf(step, plan);
  if (step.fault === 'crash-point') {
    // Every shard knows a point that the user has named. It may need the duration of its action.
    if (step.statesMax === undefined && step.source?.fault !== 'action') return id;
    const origin = originOf(step);
    return typeof origin === 'string' ? bundleOfPoints(origin) : bundleOf(origin, plan);
  }
  // The kill comes after half of the time that the action took by itself.
  if (step.fault === 'action' && step.variant === 'kill') return step.family;
  if (step.fault === 'scenario' && step.scenario.name === 'surge+kill')
    return bundleOfPoints('load');
  // The first finds out whether voters are loyal to their leader, which the second must know.
  if (step.fault === 'scenario' && ['shorter-log', 'voter-restart'].includes(step.scenario.name))
    return `voters of ${step.role.name}`;
  const { kind } = periodOf(step);
  return kind === 'other' ? id : bundleOfPoints(kind);
}
