/**
 * Shared by `error-reply` and `failover`: chooses the links from a service to its dependencies, and
 * measures whether any error was injected.
 */
import { usageError } from '../src/core/errors.ts';
import { clientsHost, type Link, linkName } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { ErrorFamily } from '../src/core/seams/errors.ts';
import type { FaultEffect, FaultReport, NemesisContext } from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { drawLinkTargets, resolveLinks, type TargetedLinks } from './link-targets.ts';

export const dependencyOption = (family: ErrorFamily): Record<string, string> => ({
  [`${family}.target`]:
    'the links to draw from, never those of clients: all (the default), peers, one, leader, a node, a role, or ROLE:TARGET',
});

/**
 * Returns a function that draws the links to affect, never those of clients. Throws if the option
 * names the clients. A role in the option may still draw the keyword `clients`, which then becomes
 * `all`.
 */
export function drawDependencies(
  family: ErrorFamily,
  context: NemesisContext,
): (random: Random) => TargetedLinks {
  const option = `${family}.target`;
  const target = context.options[option] ?? 'all';
  if (target.split(/[,:]/).includes('clients'))
    throw usageError(`option ${option}: ${family} never affects the links of clients`, 'all');
  const draw = drawLinkTargets(family, { [option]: target }, context);
  return (random) => {
    const drawn = draw(random);
    return drawn.target === 'clients' ? { ...drawn, target: 'all' } : drawn;
  };
}

/**
 * Calls `install` on the targeted links. `whyMissed` is reported if no error was injected although
 * dsp can read the protocol of the links.
 */
export async function injectErrors(
  family: ErrorFamily,
  drawn: TargetedLinks,
  cluster: Cluster,
  install: (links: readonly Link[]) => Promise<void>,
  whyMissed: string,
): Promise<FaultReport> {
  const nodeLinks = cluster.links.all.filter(({ from }) => from !== clientsHost);
  const withoutClientLinks = { ...cluster, links: { ...cluster.links, all: nodeLinks } };
  const { links, evidence } = await resolveLinks(drawn, withoutClientLinks, 'reset', 'if targeted');
  if (links.length === 0)
    return { outcome: 'skipped', evidence: { why: 'its target has no link between nodes' } };
  const { errors, connections } = cluster.links;
  const names = links.map(linkName);
  // Traffic is counted from the first call of `activity`, and `measure` needs those counts.
  await connections!.activity();
  await install(links);
  const measure = async (): Promise<FaultEffect> => {
    if (Object.keys(await errors!.injectedErrors(family)).length > 0) return { hit: true };
    const unreadableLink = (await connections!.activity()).find(
      (link) => !link.protocol && link.requests > 0 && names.includes(linkName(link)),
    );
    const causes = 'TLS, an unknown protocol or wire.read=false';
    const why =
      unreadableLink && `dsp cannot read ${unreadableLink.from} → ${unreadableLink.to} (${causes})`;
    return { hit: false, why: why ?? whyMissed };
  };
  return { outcome: 'installed', evidence: { ...evidence, links: names }, measure };
}
