/** Selects the links that a fault slows down or breaks. It affects both directions of each. */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { clientsHost, type HostPair, type Link, type NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { Cluster, LinkFaultKind } from '../src/core/seams/runtime.ts';
import {
  type Aim,
  aimEvidence,
  aimCandidatesOf,
  firstThatHits,
  rankAims,
  withFallbacks,
  type Ranked,
  type TargetVocabulary,
} from './aim.ts';
import { findLeader, leaderEvidence } from './leader.ts';
import { isReplicated, linksInUse, restrictToRole, faultableLinks } from './roles.ts';
import type { ClusterLayout } from './scopes.ts';
import { type TargetCandidates, leaderFirst } from './targets.ts';

/** A keyword of the option `FAMILY.target`. */
interface LinkTarget {
  readonly description: string;
  /**
   * Whether it selects the link. `candidates` has the nodes in their drawn order, and the leader.
   */
  hits(link: Link, candidates: TargetCandidates): boolean;
}

const isClientLink = ({ from }: Link): boolean => from === clientsHost;
const touches = (node: NodeId | undefined, { from, to }: Link): boolean =>
  from === node || to === node;

export const linkTargets = {
  peers: {
    description: 'all links between nodes',
    hits: ({ from, to }, { order }) => order.includes(from as NodeId) && order.includes(to),
  },
  clients: {
    description: 'all links of clients',
    hits: (link, { order }) => isClientLink(link) && order.includes(link.to),
  },
  one: { description: 'all links of one node', hits: (link, { order }) => touches(order[0], link) },
  leader: {
    description: 'all links of the leader, or of one node where none is known',
    hits: (link, candidates) => touches(leaderFirst(candidates)[0], link),
  },
  all: {
    description: 'all links',
    hits: (link, { order }) => order.some((node) => touches(node, link)),
  },
} satisfies Record<string, LinkTarget>;

export type LinkTargetName = keyof typeof linkTargets;
export const linkTargetNames = Object.keys(linkTargets) as LinkTargetName[];

/** The part of a `start` that describes the targeted links, as far as the seed determines them. */
export type TargetedLinks = Ranked<Aim<LinkTargetName>> & {
  /** Selects only the links from these hosts to the nodes of `order`. */
  readonly senders?: readonly string[];
};

/** The option `FAMILY.target` and its description. */
export const linkTargetOption = (family: string): Readonly<Record<string, string>> => ({
  [`${family}.target`]: `the links to draw from: ${linkTargetNames
    .map((name) => `${name} (${linkTargets[name].description})`)
    .join(', ')}, a node, a role, or ROLE:TARGET`,
});

/** Says which keywords make sense for a role. `spanning` ones cover all roles at once. */
const vocabulary: TargetVocabulary<LinkTargetName> = {
  keywords: linkTargetNames,
  spanning: ['peers', 'clients', 'all'],
  suits(target, nodes, role) {
    if (role === undefined) return target !== 'peers' || nodes.length > 1;
    if (target === 'clients') return role.servesClients;
    if (target === 'all') return nodes.length > 1;
    if (target === 'peers' && role.external) return false;
    return target === 'one' || isReplicated(role);
  },
};

/**
 * Returns a function that draws one of the targets that the option `FAMILY.target` allows. Throws
 * on an unknown target.
 */
export function drawLinkTargets(
  family: string,
  options: Readonly<Record<string, string>>,
  layout: ClusterLayout,
): (random: Random) => TargetedLinks {
  const allowed = aimCandidatesOf(`${family}.target`, options, layout, vocabulary);
  return (random) => withFallbacks(rankAims(allowed, random));
}

/**
 * Returns the links that a fault affects if it is applied now, with evidence about the role and its
 * leader. In a system with several roles, unused links are left out unless all are unused.
 *
 * Finding the leader takes seconds while another fault stops a node. With `if targeted`, the leader
 * is looked up only when the target is `leader`.
 */
export async function resolveLinks(
  drawn: TargetedLinks,
  cluster: Cluster,
  kind: LinkFaultKind,
  findsLeader: 'always' | 'if targeted' = 'always',
): Promise<{ readonly links: readonly Link[]; readonly evidence: FaultEvidence }> {
  const linksOf = ({ target, order }: Aim<LinkTargetName>, leader?: NodeId) =>
    faultableLinks(cluster).filter((link) =>
      drawn.senders
        ? drawn.senders.includes(link.from) && order.includes(link.to)
        : linkTargets[target].hits(link, { order, leader }),
    );
  // The seed ranked one aim for each role. Take the first whose links carry traffic.
  const aim = await firstThatHits<Aim<LinkTargetName>>(
    drawn,
    async (each) => (await linksInUse(cluster, linksOf(each), kind)).length > 0,
  );
  const leadership =
    findsLeader === 'always' || aim.target === 'leader'
      ? await findLeader(restrictToRole(cluster, aim.role).nodes)
      : undefined;
  const all = linksOf(aim, leadership?.leader);
  const used = cluster.topology.roles.length > 1 ? await linksInUse(cluster, all, kind) : [];
  return {
    links: used.length > 0 ? used : all,
    evidence: {
      ...aimEvidence(drawn, aim),
      ...(leadership && leaderEvidence(leadership, aim.target === 'leader')),
    },
  };
}

export const bothDirections = ({ from, to }: Link): readonly HostPair[] => [
  { from, to },
  { from: to, to: from },
];
