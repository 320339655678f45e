/** Derives from a run's promises how long its system may serve no client. */
import type { ProgressLimits } from '../../../checkers/availability/progress-limits.ts';
import { isReplicated } from '../../../nemeses/roles.ts';
import { present } from '../../core/data/present.ts';
import { hasFixedBound, patienceSeconds, type Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';

/** With one of these, every majority has all that was committed, and so can take over. */
const majorityPatterns = new Set(['high-water-mark', 'quorum', 'consistent-core', 'paxos']);

const usesMajorities = (patterns: readonly string[] = []): boolean =>
  patterns.some((name) => majorityPatterns.has(name));

type Settings = Pick<
  Plan,
  | 'nodes'
  | 'roles'
  | 'promises'
  | 'patternsByRole'
  | 'given'
  | 'recoveryBoundSeconds'
  | 'operationTimeoutMs'
>;

export function progressLimitsOf(plan: Settings): ProgressLimits {
  const { stallSecondsMax = 0 } = plan.promises?.values ?? {};
  const boundSeconds = hasFixedBound(plan) ? plan.recoveryBoundSeconds : patienceSeconds;
  const healedSeconds = Math.max(boundSeconds, stallSecondsMax);
  return {
    healedSeconds,
    timeoutSeconds: plan.operationTimeoutMs / 1000,
    ...present({ failover: failoverOf(plan, healedSeconds) }),
  };
}

/**
 * A standby that lacks writes may rightly refuse to take over, as with Patroni or Redis Cluster. So
 * this leaves out a role that another may promote, and a failover that only a manual promises.
 */
function failoverOf(plan: Settings, secondsMin: number): ProgressLimits['failover'] {
  const roles = topologyOf(plan).roles.filter(({ job }) => !job);
  if (plan.promises === undefined || !roles.some(isReplicated)) return undefined;
  const { failover, stallSecondsMax } = plan.promises.values;
  if (failover === false) return undefined;
  const promisedSeconds = failover === true ? patienceSeconds : (failover?.seconds ?? 0);
  // A new leader gets as long again to accept a write.
  const seconds = Math.max(secondsMin, 2 * promisedSeconds);
  const { patternsByRole = {} } = plan;
  if (roles.length > 1) {
    const among = roles
      .filter((role) => isReplicated(role) && usesMajorities(patternsByRole[role.name]))
      .flatMap(({ nodes }) => nodes);
    return failover && among.length > 0 ? { seconds, awayMax: among.length, among } : undefined;
  }
  const byMajority = failover && usesMajorities(Object.values(patternsByRole).flat());
  if (stallSecondsMax !== undefined || byMajority)
    return { seconds, awayMax: roles[0]!.nodes.length };
  return failover && plan.promises.origins.failover !== 'product'
    ? { seconds, awayMax: 1 }
    : undefined;
}
