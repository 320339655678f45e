/**
 * The pass that removes nodes. The remaining ones are renamed to n1, n2 …, also in the values of
 * operations, and every client thread stays with its node. Threads of a removed node move to
 * another one. With roles, only those that follow `--nodes` get smaller: a fixed count is part of
 * the system's definition.
 */
import { followsNodes } from '../../core/model/cluster-size.ts';
import type { ScheduledOperation } from '../../core/model/schedule.ts';
import { clientNodes, topologyOf } from '../../core/model/topology.ts';
import { firstOf, type Pass } from './pass.ts';
import type { ScheduledPlan } from './scheduled-plan.ts';

/** The maximum number of node selections tried for each cluster size. */
const choicesMax = 12;

/** Tries the smallest clusters first. */
export const fewerNodes = (nodesMin: number): Pass => ({
  name: 'fewer-nodes',
  description: 'leaves out nodes',
  run: (plan, attempt) => firstOf(plan, smallerClusters(plan, nodesMin), attempt),
});

function* smallerClusters(plan: ScheduledPlan, nodesMin: number): Generator<ScheduledPlan> {
  if (!followsNodes(plan)) return;
  const positions = Array.from({ length: plan.nodes }, (_, at) => at);
  for (let count = Math.max(1, nodesMin); count < plan.nodes; count++)
    for (const kept of choices(positions, count).slice(0, choicesMax)) yield withNodes(plan, kept);
}

/** All selections of `count` items, in their order. */
function choices<T>(items: readonly T[], count: number): T[][] {
  if (count === 0) return [[]];
  return items.flatMap((item, at) =>
    choices(items.slice(at + 1), count - 1).map((rest) => [item].concat(rest)),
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
    // The schedule has the targets, and an option that names a removed node would be refused.
    options: Object.fromEntries(
      Object.entries(plan.options).filter((option) => !namesNodes(option, renamed)),
    ),
    concurrency: Math.max(...threads) + 1,
    schedule: { ...plan.schedule, operations },
  };
}

/** The new name of each node. A removed node gets that of the first node of its role. */
type Renames = ReadonlyMap<unknown, { readonly name: string; readonly isRemoved: boolean }>;

function renamesOf(plan: ScheduledPlan, smaller: ScheduledPlan, kept: readonly number[]): Renames {
  const after = topologyOf(smaller).roles;
  return new Map(
    topologyOf(plan).roles.flatMap(({ nodes }, role) => {
      const left = after[role]!.nodes;
      if (left.length === nodes.length) return [];
      return nodes.map((node, at) => [
        node,
        { name: left[Math.max(0, kept.indexOf(at))]!, isRemoved: !kept.includes(at) },
      ]);
    }),
  );
}

const namesNodes = ([name, value]: readonly [string, string], renamed: Renames): boolean =>
  /\.(?:target|groups)$/.test(name) && value.split(/[,/]/).some((word) => renamed.has(word.trim()));

/**
 * Thread t uses node t modulo the number of nodes that serve clients, so each thread gets the next
 * number that belongs to its node.
 */
function threadsOn(plan: ScheduledPlan, smaller: ScheduledPlan, renamed: Renames): number[] {
  const ids = clientNodes(topologyOf(plan));
  const kept: readonly string[] = clientNodes(topologyOf(smaller));
  const next = kept.map((_, at) => at);
  return Array.from({ length: plan.concurrency }, (_, thread) => {
    const node = ids[thread % ids.length]!;
    const { name = node, isRemoved = false } = renamed.get(node) ?? {};
    const at = isRemoved ? -1 : kept.indexOf(name);
    const home = at < 0 ? thread % kept.length : at;
    const number = next[home]!;
    next[home] = number + kept.length;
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
