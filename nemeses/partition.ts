/**
 * partition: cuts links between nodes, in a shape drawn for each fault or into configured groups,
 * by dropping or by refusing connections.
 *
 * Dropping (`blackhole`) has the effect of a disconnected cable: connections stay open and nothing
 * arrives. Refusing (`disconnect`) closes them. Clients' links are not cut: a client can still
 * reach its own node, which is how stale reads are detected.
 */
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { usageError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type { Random } from '../src/core/random.ts';
import type {
  ClientFaults,
  FaultReport,
  Nemesis,
  NemesisContext,
} from '../src/core/seams/nemesis.ts';
import type { Cluster } from '../src/core/seams/runtime.ts';
import { cutLinks, replaceCuts } from './link-fault.ts';
import { faultCycle } from './cycle.ts';
import { findLeader, leaderEvidence } from './leader.ts';
import { choice, effectiveChoice } from './options.ts';
import { type PartitionGroups, linksBetween, readGroups } from './partition-groups.ts';
import {
  backingCutBy,
  type DrawnSplit,
  drawSplits,
  resolveSplit,
  roleShapeNames,
  shapeNames,
  type Split,
} from './partition-roles.ts';
import { partitionModes as modes, partitionSchema } from './partition-schema.ts';
import {
  bothWays,
  firstCandidates,
  isForLeader,
  type PartitionShapeName,
  partitionShapeNames,
  partitionShapes,
} from './partition-shapes.ts';
import { healPartition, rewire, type Wiring } from './partition-wiring.ts';
import { restrictToRole } from './roles.ts';
import { effectTimeFrom } from './effect-time.ts';

/** The fields of a `start`. */
export type PartitionFault = { readonly mode: Mode } & (DrawnSplit | GroupSplit);
type Mode = (typeof modes)[number];

export interface WiredFault {
  readonly wiring: Wiring;
  readonly order: readonly NodeId[];
  readonly shape?: string;
}

interface GroupSplit {
  readonly groups: PartitionGroups;
  /** The nodes that take part: those in no group are isolated. */
  readonly order: readonly NodeId[];
  readonly replaces?: boolean;
}

export const partition: Nemesis<PartitionFault | WiredFault> = {
  family: 'partition',
  description: `cuts links between nodes (shapes: ${partitionShapeNames.join(', ')}; modes: ${modes.join(', ')})`,
  needs: ['links.blackhole', 'links.disconnect'],

  apply({ value }, cluster, clients?: ClientFaults) {
    const fault = value as PartitionFault | WiredFault;
    if ('wiring' in fault) return rewire(cluster, fault.wiring);
    if ('groups' in fault) {
      const cut = fault.replaces ? replaceCuts : cutLinks;
      return cut(cluster, linksBetween(fault.groups, fault.order), { kind: fault.mode });
    }
    const dividesWholeCluster =
      fault.role === undefined && fault.order.length === cluster.nodes.ids.length;
    const presumed = clients?.presumedLeader?.();
    return dividesWholeCluster
      ? cutShape(cluster, fault, fault.mode, presumed)
      : cutPart(cluster, fault, fault.mode, presumed);
  },

  heal: healPartition,

  generator(context: NemesisContext) {
    const { random, stability, options } = context;
    const drawSplit = splitDrawer(context);
    const chosenModes = choice(options, 'partition.mode', modes);
    const draw = (drawn: Random, isFirst: boolean): PartitionFault => {
      const { order, ...split } = drawSplit(drawn, isFirst);
      return { ...split, mode: drawn.fork('mode').pick(chosenModes), order };
    };
    return faultCycle({ random, stability, draw });
  },
  options: {
    'partition.shape': `the shapes to draw from: ${partitionShapeNames.join(', ')}; between roles also ${roleShapeNames.join(', ')}`,
    'partition.mode': `the modes to draw from: ${modes.join(', ')}`,
    'partition.groups':
      'the groups to cut from each other, instead of a shape: n1,n2/n3,n4,n5; a node in none is alone, or with roles (api-1/db) keeps its links',
    'partition.target': 'the roles or nodes to cut off',
  },

  asksForLeader: (options) =>
    'partition.shape' in options &&
    choice(options, 'partition.shape', shapeNames).some(isForLeader),
  schema: partitionSchema,
};

/**
 * Cuts the nodes of `order` in a shape. `role` is their role, in which the leader is looked up. If
 * no node names one, the shape takes `presumed` for it.
 */
async function cutShape(
  cluster: Cluster,
  split: Split,
  kind: Mode,
  presumed: NodeId | undefined,
): Promise<FaultReport<FaultEvidence>> {
  const { role, order } = split;
  const shape = split.shape as PartitionShapeName;
  const found = await findLeader(restrictToRole(cluster, role).nodes);
  const leadership = { ...found, leader: found.leader ?? order.find((node) => node === presumed) };
  const links = partitionShapes[shape].links({
    order: [...order, ...backingCutBy(split)],
    leader: leadership.leader,
  });
  if (links.length === 0) {
    const why =
      order.length === 1
        ? 'a single node has no peers to be cut off from'
        : `${shape} cuts no link of ${order.length} nodes`;
    return { outcome: 'skipped', evidence: { why } };
  }
  const effectTime = effectTimeFrom(cluster.clock);
  const report = await cutLinks(cluster, links, { kind });
  const evidence = leaderEvidence(leadership, isForLeader(shape));
  return { ...report, evidence: { ...evidence, ...report.evidence, ...effectTime() } };
}

/** Applies a partition that targets a role or a node. */
async function cutPart(
  cluster: Cluster,
  drawn: DrawnSplit,
  kind: Mode,
  presumed: NodeId | undefined,
): Promise<FaultReport> {
  const split = await resolveSplit(drawn, cluster, kind);
  const { shape, role, order, sides } = split;
  if (sides?.some((side) => side.length === 0))
    return { outcome: 'skipped', evidence: { why: 'no other node allows faults' } };
  const report =
    sides === undefined
      ? await cutShape(cluster, split, kind, presumed)
      : await cutLinks(cluster, bothWays(...sides), { kind });
  const aim = { shape, ...(role !== undefined && { role }), ...(sides ? { sides } : { order }) };
  return { ...report, evidence: { ...aim, ...report.evidence } };
}

/** Returns a function that draws the links to cut: always the configured groups, or a shape. */
function splitDrawer(
  context: NemesisContext,
): (random: Random, isFirst: boolean) => DrawnSplit | GroupSplit {
  const { options, nodes, topology } = context;
  const groupsOption = options['partition.groups'];
  if (groupsOption !== undefined) {
    const conflicting = ['partition.shape', 'partition.target'].find((name) => name in options);
    if (conflicting !== undefined)
      throw usageError(`options partition.groups and ${conflicting} are mutually exclusive`);
    const groups = readGroups(groupsOption, context);
    const participants = topology === undefined ? nodes : groups.flat();
    return (random) => ({ groups, order: random.fork('order').shuffle(participants) });
  }
  if (topology !== undefined || 'partition.target' in options) return drawSplits(context);
  // A system without roles: draw among the shapes that cut a link of this many nodes.
  const shapes = effectiveChoice(
    options,
    'partition.shape',
    partitionShapeNames,
    (shape) => partitionShapes[shape].links({ order: nodes, leader: undefined }).length > 0,
  );
  const firstShapes = firstCandidates(shapes, (shape) => shape, context);
  return (random, isFirst) => ({
    shape: random.fork('shape').pick(isFirst ? firstShapes : shapes),
    order: random.fork('order').shuffle(nodes),
  });
}
