/** Which promises a step tests, and to which of them a role is held. */
import { isReplicated } from '../../../nemeses/roles.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { PromiseName } from '../../core/model/promises.ts';
import { declaredRolesIn } from '../../core/model/seen-traffic.ts';
import { composedGroup } from '../../core/model/sweep.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import type { TestingStep } from '../../core/promises/definition.ts';
import { promisesIn } from '../../core/promises/registry.ts';
import { isJudgedIn } from '../../run/promises/promise-account.ts';
import { implyingPatterns } from '../../run/promises/run-promises.ts';
import type { StepSpec } from '../step-spec.ts';
import { anyRoleFollows } from '../steps/patterns/declared.ts';
import { survivesOneLoss, type SweptSystem } from './system.ts';

const calm = { kind: 'calm', name: { fault: 'none' }, faults: [] };

/**
 * Those that follow from its faults. A script records the others once it has seen them tested.
 * Without `dataNodes`, any node may hold the data.
 */
export function promisesAtRisk(
  step: StepSpec | undefined,
  plan: Pick<Plan, 'promises' | 'workload' | 'checks'>,
  dataNodes?: readonly NodeId[],
): PromiseName[] {
  const holdsData = (node: NodeId): boolean => dataNodes?.includes(node) ?? true;
  const faultsAtData = (step?.faults ?? []).filter(
    ({ role }) => role === undefined || role.nodes.some(holdsData),
  );
  const testing: TestingStep = { ...(step ?? calm), faultsAtData };
  return promisesIn(plan.promises?.values ?? {})
    .filter(({ definition, value }) => definition.isTestedBy?.(testing, value))
    .filter((promise) => isJudgedIn(plan, promise))
    .map(({ name }) => name);
}

/** The first step for each declared promise, which even the shortest sweep must run. */
export function stepsForPromises<Each extends StepSpec>(
  steps: readonly Each[],
  { plan, dataNodes }: SweptSystem,
): Each[] {
  const { values = {}, origins = {} } = plan.promises ?? {};
  // A correct design may rule out a composed step's situation.
  const plain = steps.filter(({ name }) => name.group !== composedGroup);
  return promisesIn(values)
    .filter(({ name }) => origins[name] === 'declared')
    .flatMap(
      ({ name }) =>
        plain.find((step) => promisesAtRisk(step, plan, dataNodes).includes(name)) ?? [],
    );
}

/** A pattern binds the roles that follow it, and a declaration every replicated role. */
export function isHeldTo(
  name: keyof typeof implyingPatterns,
  role: RoleNodes,
  { plan, resolved }: Pick<SweptSystem, 'plan' | 'resolved'>,
): boolean {
  if (!plan.promises?.values[name] || !isReplicated(role) || role.nodes.length < 2) return false;
  if (plan.promises.origins[name] === 'declared') return true;
  // Two nodes have no majority without their leader.
  if (name === 'failover' && !survivesOneLoss(role)) return false;
  return anyRoleFollows(declaredRolesIn(role.name), resolved.system, plan, [
    implyingPatterns[name],
  ]);
}
