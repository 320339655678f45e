/** Says which ports of the host the services of one role expect to have. */
import type { ComposeService } from '../../core/seams/role.ts';
import type { Service } from '../project/service.ts';

/** The published ports of a single service are left out: it has no peer to send a client to. */
export function hostPortsOf(
  members: readonly Service[],
): Pick<ComposeService, 'usesHostNetwork' | 'publishedPorts'> {
  if (members.every(({ network }) => network.mode === 'host')) return { usesHostNetwork: true };
  if (members.length === 1) return {};
  const publishedPorts = members.flatMap(({ name, network }) =>
    network.published.map(({ published, target }) => ({
      node: name,
      published: published!,
      target,
    })),
  );
  return { publishedPorts };
}
