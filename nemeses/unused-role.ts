/**
 * Detects faults on a role that no other role uses. A service that is configured with another
 * database, or falls back to memory, survives every kill of the database that dsp started. Such a
 * fault proves nothing, so it must not count as a hit.
 */
import { clientsHost, type NodeId } from '../src/core/model/ids.ts';
import type { FaultEffect } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { roleOf } from '../src/core/model/topology.ts';

type Measure = () => Promise<FaultEffect>;

/**
 * Wraps `measure` so that it reports a miss if no other role exchanged traffic with the targets.
 * Returns `measure` unchanged if a target serves clients or does not listen.
 */
export function unlessUnused(
  { topology, links }: Cluster,
  targets: readonly NodeId[],
  measure: Measure | undefined,
): Measure | undefined {
  const roles = [...new Set(targets.map((node) => roleOf(topology, node)!))];
  if (roles.length === 0 || roles.some(({ listens, servesClients }) => servesClients || !listens))
    return measure;
  const isInTargetRoles = (host: string) =>
    roles.some(({ nodes }) => nodes.includes(host as NodeId));
  return async () => {
    // Queries of checks use the clients' links, and do not show that the service uses the role.
    const nodeLinks = links.all.filter(({ from }) => from !== clientsHost);
    for (const link of nodeLinks.filter(
      ({ from, to }) => isInTargetRoles(from) !== isInTargetRoles(to),
    ))
      if (await links.wasUsed(link, 'blackhole')) return measure?.() ?? { hit: true };
    const names = roles.map(({ name }) => name).join(' or ');
    return {
      hit: false,
      why: `no other role exchanged traffic with ${names}; check that they use it as their host name`,
    };
  };
}
