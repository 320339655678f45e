/**
 * The shrinking pass that removes nodes. The remaining ones are renamed to n1, n2 …, also in the
 * values of faults, and every client thread stays with its node. Threads of a removed node move to
 * another one. With roles, only those that follow `--nodes` get smaller, because a fixed count is
 * part of the system's definition.
 */
import { followsNodes } from '../../core/model/cluster-size.ts';
import type { ScheduledOperation } from '../../core/model/schedule.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { firstFailing, type ShrinkPass } from './pass.ts';
import type { ScheduledPlan } from './scheduled-plan.ts';

/** The maximum number of node selections tried for each cluster size. */
const choicesMax = 12;

/** Tries the smallest clusters first. */
export const fewerNodes = (nodesMin: number): ShrinkPass => ({
  name: 'fewer-nodes',
  description: 'leaves out nodes',
  run: (plan, attempt) => firstFailing(plan, smallerClusters(plan, nodesMin), attempt),
});

function* smallerClusters(plan: ScheduledPlan, nodesMin: number): Generator<ScheduledPlan> {
  if (!followsNodes(plan)) return;
  const positions = Array.from({ length: plan.nodes }, (_, index) => index);
  for (let count = Math.max(1, nodesMin); count < plan.nodes; count++)
    for (const kept of combinations(positions, count).slice(0, choicesMax))
      yield withNodes(plan, kept);
}

/** All combinations of `count` items, keeping their order. */
function combinations<T>(items: readonly T[], count: number): T[][] {
  if (count === 0) return [[]];
  return items.flatMap((item, index) =>
    combinations(items.slice(index + 1), count - 1).map((rest) => [item].concat(rest)),
  );
}

/** The plan with only the nodes at the positions in `kept` of each role that follows `--nodes`. */
export function withNodes(plan: ScheduledPlan, kept: readonly number[]): ScheduledPlan {
  const smaller = { ...plan, nodes: kept.length };
  const renamed = renamesOf(plan, smaller, kept);
  const threads = threadsOn(plan, smaller, renamed);
  const operations = plan.schedule.operations.map((operation): ScheduledOperation => ({
    ...operation,
    thread: typeof operation.thread === 'number' ? threads[operation.thread]! : operation.thread,
    ...(typeof operation.thread === 'number' ? {} : { value: renameIn(operation.value, renamed) }),
  }));
  return {
    ...smaller,
    // The schedule already has the faults' targets, and an option naming a removed node is invalid.
    options: Object.fromEntries(
      Object.entries(plan.options).filter((option) => !namesNodes(option, renamed)),
    ),
    concurrency: Math.max(...threads) + 1,
    schedule: { ...plan.schedule, operations },
  };
}

/**
 * Maps the old name of each node in a role that shrinks to its new name. A removed node gets that
 * of the first node of its role.
 */
type Renames = ReadonlyMap<unknown, { readonly name: string; readonly isRemoved: boolean }>;

function renamesOf(plan: ScheduledPlan, smaller: ScheduledPlan, kept: readonly number[]): Renames {
  const after = topologyOf(smaller).roles;
  return new Map(
    topologyOf(plan).roles.flatMap(({ nodes }, role) => {
      const remaining = after[role]!.nodes;
      if (remaining.length === nodes.length) return [];
      return nodes.map((node, index) => [
        node,
        { name: remaining[Math.max(0, kept.indexOf(index))]!, isRemoved: !kept.includes(index) },
      ]);
    }),
  );
}

/** Whether this is a nemesis option, `FAMILY.target` or `FAMILY.groups`, that names such a node. */
const namesNodes = ([name, value]: readonly [string, string], renamed: Renames): boolean =>
  /\.(?:target|groups)$/.test(name) && value.split(/[,/]/).some((word) => renamed.has(word.trim()));

/**
 * Returns the new number of each client thread, indexed by its old number. Thread t uses node t
 * modulo the number of nodes that serve clients, so each thread gets the next unused number that
 * belongs to its node.
 */
function threadsOn(plan: ScheduledPlan, smaller: ScheduledPlan, renamed: Renames): number[] {
  const oldNodes = clientNodes(topologyOf(plan));
  const newNodes: readonly string[] = clientNodes(topologyOf(smaller));
  const nextThreadOfNode = newNodes.map((_, index) => index);
  return Array.from({ length: plan.concurrency }, (_, thread) => {
    const node = oldNodes[thread % oldNodes.length]!;
    const { name = node, isRemoved = false } = renamed.get(node) ?? {};
    const index = isRemoved ? -1 : newNodes.indexOf(name);
    const nodeIndex = index < 0 ? thread % newNodes.length : index;
    const number = nextThreadOfNode[nodeIndex]!;
    nextThreadOfNode[nodeIndex] = number + newNodes.length;
    return number;
  });
}

/**
 * Renames nodes anywhere in a value. A removed node is left out of a list; a single name becomes
 * that of the first remaining node of its role.
 */
function renameIn(value: unknown, renamed: Renames): unknown {
  if (typeof value === 'string') return renamed.get(value)?.name ?? value;
  if (Array.isArray(value))
    return value
      .filter((item) => renamed.get(item)?.isRemoved !== true)
      .map((item) => renameIn(item, renamed));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, item]) => [name, renameIn(item, renamed)]),
  );
}
