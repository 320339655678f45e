/**
 * Gives links to Compose services that listen without a declared port. Links are part of the plan,
 * and ports show only in a running cluster, so the run starts again with a plan that has them.
 */
import { rmSync } from 'node:fs';
import type { Plan } from '../core/model/plan.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { FoundPorts } from './phases/listening-roles.ts';
import { listeningAt } from './plan/planned-ports.ts';

/** Ends an attempt before its load, without a verdict. */
export class PortsFound extends Error {
  override readonly name = 'PortsFound';
  ports: FoundPorts = new Map();
  folder = '';
}

/** Called before the load, once all links have responded. */
export type OnPorts = (ports: FoundPorts, folder: string) => void;

export async function withFoundPorts<Result extends { readonly folder: string }>(
  plan: Plan,
  { signal, onWarning }: { signal: AbortSignal; onWarning?: (line: string) => void },
  attempt: (plan: Plan, onPorts?: OnPorts) => Promise<Result>,
): Promise<Result> {
  // Simulations and schedules must run as planned, and a running cluster is set up only once.
  const isFixed = plan.schedule || plan.roles?.some((role) => role.external ?? role.foundPorts);
  if (isFixed || traitsOf(plan.runtime).isVirtual) return attempt(plan);
  const found = new PortsFound();
  try {
    return await attempt(plan, (ports, folder) => {
      if (ports.size > 0 && !signal.aborted) throw Object.assign(found, { ports, folder });
    });
  } catch (thrown) {
    if (thrown !== found) throw thrown;
  }
  rmSync(found.folder, { recursive: true });
  for (const [role, ports] of found.ports)
    onWarning?.(
      `${role} listens at ${ports.join(', ')}: starting again with links to it; expose in the Compose file avoids that`,
    );
  const roles = plan.roles!.map((role) => listeningAt(role, found.ports.get(role.name)));
  let hasStarted = false;
  const result = await attempt({ ...plan, roles }, () => void (hasStarted = true));
  if (hasStarted || signal.aborted) return result;
  // The protocol is unknown, so the port may ignore the probe. That must not fail the run.
  rmSync(result.folder, { recursive: true });
  onWarning?.('the cluster did not become ready with these links: starting again without them');
  return attempt(plan);
}
