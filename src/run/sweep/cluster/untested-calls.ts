/** A sweep has one workload, which may leave out much of what the system offers. */
import { workloads } from '../../../../workloads/registry.ts';
import type { Workload } from '../../../core/seams/workload.ts';
import { bindCalls } from '../../clients/session-calls.ts';
import type { ResolvedPlan } from '../../plan/resolved-plan.ts';
import { untriedStep, type UntriedSteps } from './plan-steps.ts';

/** Names the built-in workload that makes the most calls that this run's workload does not. */
export function untestedCalls({ system, workload }: ResolvedPlan): UntriedSteps {
  const callsOf = (each: Workload): string[] => Object.keys(bindCalls(each, system)?.calls ?? {});
  const made = callsOf(workload);
  const untested = system.offers.filter((call) => !made.includes(call));
  const countIn = (each: Workload): number =>
    callsOf(each).filter((call) => untested.includes(call)).length;
  const [best] = Object.values<Workload>(workloads).toSorted((a, b) => countIn(b) - countIn(a));
  if (countIn(best!) === 0) return [];
  const why = `the workload ${workload.name} does not make them; try --workload ${best!.name}`;
  return [untriedStep('other-workloads', `the calls ${untested.join(', ')}`, why)];
}
