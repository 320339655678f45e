/**
 * Says which steps of a cluster's sweep must share a cluster.
 *
 * Points are learned, so no other shard may know of one. Each therefore stays with the steps that
 * show it: those of a shutdown with `restart:all`, those of a compaction with `compact`, and those
 * of a recovery with the crash before it.
 */
import type { Plan } from '../../core/model/plan.ts';
import type { PointOrigin } from '../steps/points/budgets.ts';
import { periodOf } from '../steps/points/survey.ts';
import { stepNameOf } from './names.ts';
import { type ClusterStep, occasions } from './step.ts';

export const bundleOfOrigin = (origin: PointOrigin, plan: Pick<Plan, 'roles'>): string =>
  typeof origin === 'string' ? `points of ${origin}` : bundleOf(origin, plan);

/** For a planned step. A learned point is in the bundle of its origin. */
export function bundleOf(step: ClusterStep, plan: Pick<Plan, 'roles'>): string {
  const { id } = stepNameOf(step, plan);
  // Every shard knows a point that the user has named. It may need the duration of its action.
  if (step.fault === 'crash-point')
    return step.source?.fault === 'action' ? step.source.family : id;
  // The kill comes after half of the time that the action took by itself.
  if (step.fault === 'action' && step.variant === 'kill') return step.family;
  if (step.fault === 'scenario' && step.scenario.name === 'surge+kill')
    return bundleOfOrigin('load', plan);
  // The first finds out whether voters are loyal to their leader, which the second must know.
  if (step.fault === 'scenario' && ['shorter-log', 'voter-restart'].includes(step.scenario.name))
    return `voters of ${step.role.name}`;
  const occasion = occasions.find((each) => each === periodOf(step).kind);
  return occasion === undefined ? id : bundleOfOrigin(occasion, plan);
}
