/**
 * Decides when a cluster's links pass their proxies. The firewall makes the cuts, so most steps
 * need none, and the kernel forwards the traffic for a fraction of the CPU time (ADR 51).
 */
import { faultableLinks } from '../../../nemeses/roles.ts';
import type { Plan } from '../../core/model/plan.ts';
import { kindOfStep } from '../../core/model/step-id.ts';
import type { Capability } from '../../core/seams/runtime.ts';
import type { ActiveRun } from '../../run/phases/active-run.ts';
import { calmBoundsOf } from '../../run/phases/calm-cluster.ts';
import type { ResolvedPlan } from '../../run/plan/resolved-plan.ts';
import { sweepForwardLinks } from '../../run/plan/sweep-settings.ts';
import { readsLinks } from '../../run/plan/wire-options.ts';
import type { StepControls } from '../controls.ts';
import { nemesesOf, type StepSpec } from '../step-spec.ts';

const cuts = new Set<Capability>(['links.blackhole', 'links.disconnect']);
/** Operations that are open for longer have to bear the reset. */
const drainSecondsMax = 3;

/**
 * The way back to the proxies resets connections. That must not be a fault which the user has
 * skipped, nor break a bound that holds without one.
 */
export function mayForwardLinks(plan: Plan, resolved: ResolvedPlan): boolean {
  const { system, sweep, runtime } = resolved;
  const needsSteadyLinks =
    sweep!.skip?.some((word) => kindOfStep(word) === 'flaky-link') ||
    Object.keys(calmBoundsOf(plan, system, runtime.isVirtual)).length > 0 ||
    system.stallSecondsMax?.(plan.options) !== undefined;
  return (
    plan.options[sweepForwardLinks] !== 'false' && !readsLinks(plan, resolved) && !needsSteadyLinks
  );
}

/** Resolves with the number of reset connections, after which the cluster must recover. */
export async function routeLinksFor(
  step: StepSpec,
  { cluster, resolved }: ActiveRun,
  controls: StepControls,
): Promise<number> {
  const { forwarding } = cluster.links;
  if (forwarding === undefined) return 0;
  const families = new Set([...nemesesOf(step), ...controls.faults.active]);
  const needsProxies = resolved.nemeses
    .filter(({ family }) => families.has(family))
    .flatMap(({ needs }) => needs)
    .some((need) => need.startsWith('links.') && !cuts.has(need));
  if (!needsProxies) return forwarding.resume().then(() => 0);
  const links = faultableLinks(cluster).filter(forwarding.isForwarded);
  if (links.length === 0) return 0;
  // An operation that a reset cuts short may or may not have happened, which blunts the checks.
  controls.driver.isHeld = true;
  await controls.lastUntil(controls.traffic.watchOpen(), drainSecondsMax);
  const connections = await forwarding.suspend(links);
  controls.driver.isHeld = false;
  return connections;
}
