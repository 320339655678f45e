/**
 * Measures whether a link fault had an effect: one of its links was used before or during the
 * fault. Earlier use counts, because members that talk only now and then may be silent during a
 * fault, and still depend on the link.
 */
import { clientsHost, type Link } from '../src/core/model/ids.ts';
import type { FaultEffect } from '../src/core/seams/nemesis.ts';
import type { Cluster, LinkFaultKind } from '../src/core/seams/runtime.ts';

/** Returns a hit if the links carried traffic, or else a miss with its likely cause. */
export async function linkEffect(
  cluster: Cluster,
  links: readonly Link[],
  kind: LinkFaultKind,
): Promise<FaultEffect> {
  const anyUsed = async (candidates: readonly Link[]): Promise<boolean> => {
    for (const link of candidates) if (await cluster.links.wasUsed(link, kind)) return true;
    return false;
  };
  const nodeLinks = cluster.links.all.filter(({ from }) => from !== clientsHost);
  // A fault of A→B also drops or delays A's responses on connections that B opened, so use of B→A
  // counts too, except for `disconnect`.
  const reverse = nodeLinks.filter(({ from, to }) =>
    links.some((link) => link.from === to && link.to === from),
  );
  if (await anyUsed(kind === 'disconnect' ? links : [...links, ...reverse])) return { hit: true };
  const verb = kind === 'blackhole' || kind === 'disconnect' ? 'cut' : 'affected';
  const blindSpot = links
    .map((link) => cluster.links.datagrams?.blindSpot(link, verb === 'cut' ? 'cut' : 'degradation'))
    .find((why) => why !== undefined);
  if (blindSpot !== undefined)
    return { hit: false, why: `no connection was ${verb}, and no datagram: ${blindSpot}` };
  const noNodeLinkWasUsed =
    links.some(({ from }) => from !== clientsHost) && !(await anyUsed(nodeLinks));
  const silenceHint =
    cluster.topology.roles.length > 1
      ? 'no node connected to another; check that they use the names of roles as host names'
      : 'the members never connected to each other; check that they get their peers by name, at the ports in `ports.peers`';
  const cause = noNodeLinkWasUsed ? silenceHint : 'only other links were in use';
  return { hit: false, why: `no traffic was ${verb}, because ${cause}` };
}
