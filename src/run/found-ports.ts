/**
 * Gives links to Compose services that listen at an undeclared port. A link is a proxy through
 * which dsp injects network faults. Links are part of the plan, and ports show only in a running
 * cluster, so the run starts again with a plan that has them.
 */
import { rmSync } from 'node:fs';
import type { Plan } from '../core/model/plan.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { FoundPorts, PortSearch } from './phases/listening-roles.ts';
import { listeningAt } from './plan/planned-ports.ts';

/**
 * Calls `attempt` up to three times: as planned, then with links to the ports that it found, and as
 * planned again if the cluster does not start with those. Resolves to the last result.
 */
export async function withFoundPorts<Result extends { readonly folder: string }>(
  plan: Plan,
  { signal, onWarning }: { signal: AbortSignal; onWarning?: (line: string) => void },
  attempt: (plan: Plan, search?: PortSearch) => Promise<Result>,
): Promise<Result> {
  // Simulations and schedules must run as planned, and a running cluster is set up only once.
  const isFixed = plan.schedule || plan.roles?.some((role) => role.external ?? role.foundPorts);
  if (isFixed || traitsOf(plan.runtime).isVirtual) return attempt(plan);

  let found: FoundPorts = new Map();
  let hasFailed = false;
  const first = await attempt(plan, {
    report(ports) {
      if (!signal.aborted) found = ports;
    },
    reportFailure(ports) {
      hasFailed = true;
      if (!signal.aborted) found = ports;
    },
    needsRestart: () => found.size > 0,
  });
  if (found.size === 0) return first;
  rmSync(first.folder, { recursive: true });
  for (const [role, ports] of found)
    onWarning?.(
      `${role} listens at ${ports.join(', ')}: starting again with links to it; expose in the Compose file avoids that`,
    );

  const roles = plan.roles!.map((role) => listeningAt(role, found.get(role.name)));
  // Ports are reported only once the cluster is ready, so any report shows that it has started.
  let hasStarted = false;
  const second = await attempt(
    { ...plan, roles },
    { report: () => void (hasStarted = true), needsRestart: () => false },
  );
  if (hasStarted || hasFailed || signal.aborted) return second;

  // A port that was found may differ or stay closed at the next start. That must not fail the run.
  rmSync(second.folder, { recursive: true });
  onWarning?.('the cluster did not become ready with these links: starting again without them');
  return attempt(plan);
}
