/** Decides whether the test command gets a separate network. The nodes' runtime does not matter. */
import { environmentError } from '../../core/errors.ts';
import { runSync } from '../../core/host/processes.ts';
import type { NetworkChoice } from '../../core/model/plan.ts';
import { hasExternalRoles } from '../../core/model/roles.ts';
import type { System } from '../../core/seams/system.ts';
import { asCallingUser } from '../files/views.ts';
import { namespaceFailure } from '../network/namespace-failure.ts';
import { noNetworks } from '../network/namespaces/available.ts';
import { underHostsFile } from '../process/hosts-file.ts';

/** Undefined if it can be isolated. Throws if it cannot, and `--network own` demands it. */
export function whyNotIsolated(system: System, choice: NetworkChoice): string | undefined {
  if (choice === 'host') return '--network host';
  if (hasExternalRoles(system)) return 'a role has addresses';
  const why = noNetworks() ?? noTestMounts();
  if (why !== undefined && choice === 'own')
    throw environmentError(`cannot give the test command a separate network: ${why}`);
  return why;
}

/** Why the command cannot get private mounts, found out by trying it; undefined if it can. */
export function noTestMounts(): string | undefined {
  if (process.platform !== 'linux') return 'only Linux has mount namespaces';
  const [file, ...args] = underHostsFile('/dev/null', [...asCallingUser(), 'true']);
  const tried = runSync(file!, args);
  if (tried.exitCode === 0) return undefined;
  return /--map-user/.test(tried.stderr) ? 'unshare lacks --map-user' : namespaceFailure(tried);
}
