/**
 * Partitions of a system with roles. The shapes of partition-shapes.ts divide the nodes of one
 * replicated role, and only `leader-alone` also cuts links to other roles. This file adds shapes
 * that cut links between roles, and chooses the role to partition.
 */
import { usageError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type { NemesisContext } from '../src/core/seams/nemesis.ts';
import type { Cluster, LinkFaultKind } from '../src/core/seams/runtime.ts';
import { roleOf } from '../src/core/model/topology.ts';
import { type AimCandidate, firstThatHits, rankAims, withFallbacks, type Ranked } from './aim.ts';
import { choice } from './options.ts';
import {
  bothWays,
  firstCandidates,
  isForLeader,
  type PartitionShapeName,
  partitionShapeNames,
  partitionShapes,
} from './partition-shapes.ts';
import {
  isReplicated,
  linksInUse,
  restrictToRole,
  faultableLinks,
  faultableNodes,
} from './roles.ts';
import { faultRoles, type TargetScope, scopesOf } from './scopes.ts';
import { backingOf, hasSilentPeers } from '../src/core/model/seen-traffic.ts';
import { findLeader } from './leader.ts';

/**
 * `role-alone`: all nodes of a role are cut from all other roles. `node-from-role`: one node is cut
 * from one other role, as an instance is from its database.
 */
export const roleShapeNames = ['role-alone', 'node-from-role'] as const;

export type ShapeName = PartitionShapeName | (typeof roleShapeNames)[number];
export const shapeNames: readonly ShapeName[] = [...partitionShapeNames, ...roleShapeNames];

/**
 * A partition as drawn from the seed: a shape, and the shuffled nodes of the role it divides or
 * cuts off.
 */
export interface Split {
  readonly shape: ShapeName;
  readonly role?: string;
  readonly order: readonly NodeId[];
  /** Nodes of other roles, from which a shape that isolates a node or a role cuts it too. */
  readonly alsoFrom?: readonly NodeId[];
}

/** `others` ranks the roles that `node-from-role` may cut a node from. */
export type DrawnSplit = Ranked<Split> & { readonly others?: readonly string[] };

/** Two sets of nodes that are cut from each other; nodes in neither keep their links. */
export type Sides = readonly [readonly NodeId[], readonly NodeId[]];

/**
 * Returns a function that draws a partition, for a system with roles or with `partition.target`.
 * Throws if the options allow no partition.
 */
export function drawSplits(
  context: NemesisContext,
): (random: Random, isFirst: boolean) => DrawnSplit {
  const { options } = context;
  // The candidates are all pairs of an allowed shape and a role or node that it suits.
  const shapes = choice(options, 'partition.shape', shapeNames);
  const candidates = scopesOf('partition.target', options, context).flatMap((scope) =>
    shapes
      .filter((shape) => suits(shape, scope, 'partition.shape' in options))
      .map((target): AimCandidate<ShapeName> => ({ target, scope })),
  );
  if (candidates.length === 0)
    throw usageError(
      `option partition.shape: ${shapes.join(', ')} divides the peers of one role, and ${options['partition.target'] ?? 'every role'} has too few`,
      context.topology === undefined ? 'one' : `one, ${roleShapeNames.join(', ')}`,
    );
  const first = firstCandidates(candidates, ({ target }) => target, context);
  const roles = new Map(faultRoles(context).map((role) => [role.name, role]));
  return (random, isFirst) => {
    const aims = rankAims(isFirst ? first : candidates, random);
    const splits = aims.map(({ target: shape, role, order }): Split =>
      role === undefined
        ? { shape, order }
        : Object.assign({ shape, role, order }, backingOf(roles.get(role))),
    );
    const needsOthers = splits.some(({ shape }) => shape === 'node-from-role');
    return {
      ...withFallbacks(splits),
      ...(needsOthers && { others: random.fork('others').shuffle([...roles.keys()]) }),
    };
  };
}

/**
 * Whether a shape can be drawn for a scope. A role that has peer ports but is not replicated is
 * divided only if the user named the shape (`isNamed`).
 */
function suits(shape: ShapeName, { role, nodes, isNode }: TargetScope, isNamed: boolean): boolean {
  if (shape === 'one') return true;
  if (shape === 'node-from-role') return role !== undefined;
  if (role === undefined || isNode) return false;
  if (shape === 'role-alone') return isNamed || role.traffic?.partners.length !== 0;
  if (hasSilentPeers(role) && !isNamed && shape !== 'leader-alone') return false;
  const links = partitionShapes[shape].links({ order: nodes, leader: undefined });
  return role.hasPeers && (isNamed || isReplicated(role)) && links.length > 0;
}

/** The nodes of other roles that a shape within one role cuts off too. */
export const backingCutBy = ({ shape, alsoFrom = [] }: Split): readonly NodeId[] =>
  shape === 'leader-alone' ? alsoFrom : [];

/**
 * Decides what to cut when the fault is applied. The seed ranked one split for each role; this
 * returns the first that cuts links in use, or else the first. `sides` is absent if the shape
 * divides the nodes of one role.
 */
export async function resolveSplit(
  drawn: DrawnSplit,
  cluster: Cluster,
  kind: LinkFaultKind,
): Promise<Split & { readonly sides?: Sides }> {
  const cutsTraffic = async ([a, b]: Sides): Promise<boolean> => {
    const pairs = bothWays(a, b);
    const links = faultableLinks(cluster).filter((link) =>
      pairs.some(({ from, to }) => from === link.from && to === link.to),
    );
    return (await linksInUse(cluster, links, kind)).length > 0;
  };
  // Two external nodes, which dsp did not start, are never cut from each other.
  const mayCut = (a: NodeId, b: NodeId): boolean =>
    !(roleOf(cluster.topology, a)?.external && roleOf(cluster.topology, b)?.external);
  const sidesOf = async (split: Split): Promise<Sides | undefined> => {
    const { shape, role, order, alsoFrom = [] } = split;
    const candidates = [...new Set([...faultableNodes(cluster), ...alsoFrom])];
    const isolate = (side: readonly NodeId[]): Sides => [
      side.toSorted(),
      candidates.filter((node) => !side.includes(node) && mayCut(side[0]!, node)),
    ];
    if (shape === 'one') return isolate(order.slice(0, 1));
    if (shape === 'role-alone') return isolate(order);
    if (shape !== 'node-from-role') return undefined;
    // Cut the node from the first other role that it exchanges traffic with. Failing that, cut it
    // from the first other role, or else from all nodes.
    const choices = (drawn.others ?? [])
      .filter((other) => other !== role)
      .map((other): Sides => [order.slice(0, 1), restrictToRole(cluster, other).nodes.ids])
      .filter(([[node], [other]]) => mayCut(node!, other!));
    for (const sides of choices) if (await cutsTraffic(sides)) return sides;
    return choices[0] ?? isolate(order.slice(0, 1));
  };
  // Nodes that have a leader but never talk to each other have elected it through another role.
  const aimed = async (split: Split): Promise<Split> => {
    const { shape, role, order } = split;
    if (!isForLeader(shape) || (await cutsTraffic([order, [...order, ...backingCutBy(split)]])))
      return split;
    const { leader } = await findLeader(restrictToRole(cluster, role).nodes);
    if (leader === undefined) return split;
    const alone: Split = { ...split, shape: 'one', order: [...new Set([leader, ...order])] };
    return (await cutsTraffic((await sidesOf(alone))!)) ? alone : split;
  };
  // A shape without sides divides one role, so any traffic within that role counts.
  const chosen = await firstThatHits<Split>(drawn, async (candidate) => {
    const each = await aimed(candidate);
    const { shape, role, order, alsoFrom } = each;
    // Of a primary's role and its monitors, only one has the leader.
    if (alsoFrom && isForLeader(shape)) {
      const { isKnown } = await findLeader(restrictToRole(cluster, role).nodes);
      if (!isKnown) return false;
    }
    return cutsTraffic((await sidesOf(each)) ?? [order, [...order, ...backingCutBy(each)]]);
  });
  const split = await aimed(chosen);
  const sides = await sidesOf(split);
  return { ...split, ...(sides && { sides }) };
}
