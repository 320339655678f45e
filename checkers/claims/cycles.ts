/** Finds cycles among ordered pairs: proof that no total order satisfies them all. */
import { addTo } from './groups.ts';
import type { Meter } from '../meter.ts';

/** An edge of the graph: `older` must come before `newer`. */
export interface OrderedPair {
  readonly older: unknown;
  readonly newer: unknown;
}

/** Returns a short cycle (not always the shortest), or undefined if there is none. */
export function findPrecedenceCycle<P extends OrderedPair>(
  precedences: readonly P[],
  meter: Meter,
): readonly P[] | undefined {
  const outgoing = new Map<unknown, P[]>();
  for (const each of precedences) addTo(outgoing, each.older, each);
  const remaining = withoutSources(precedences, outgoing, meter);
  let shortest: readonly P[] | undefined;
  // Try each edge that may lie on a cycle as the start of one.
  let extraStarts = 0;
  for (const start of precedences) {
    if (!remaining.has(start.older) || !remaining.has(start.newer)) continue;
    if (shortest !== undefined) {
      extraStarts += 1;
      if (extraStarts > extraStartsMax) break;
    }
    const cycle = cycleThrough(start, outgoing, remaining, meter);
    if (cycle !== undefined && cycle.length < (shortest?.length ?? Infinity)) shortest = cycle;
  }
  return shortest;
}

/** After the first cycle, this many more starts are tried for a shorter one. */
const extraStartsMax = 200;

/**
 * Repeatedly removes nodes without a predecessor (Kahn's algorithm), and returns the nodes that
 * remain. None remain if there is no cycle.
 */
function withoutSources(
  precedences: readonly OrderedPair[],
  outgoing: ReadonlyMap<unknown, readonly OrderedPair[]>,
  meter: Meter,
): ReadonlySet<unknown> {
  const olderCount = new Map<unknown, number>();
  for (const { older, newer } of precedences) {
    olderCount.set(newer, (olderCount.get(newer) ?? 0) + 1);
    if (!olderCount.has(older)) olderCount.set(older, 0);
  }
  const sources = [...olderCount].filter(([, count]) => count === 0).map(([node]) => node);
  const remaining = new Set(olderCount.keys());
  for (let node = sources.pop(); node !== undefined; node = sources.pop()) {
    meter.step();
    remaining.delete(node);
    for (const { newer } of outgoing.get(node) ?? []) {
      const left = olderCount.get(newer)! - 1;
      olderCount.set(newer, left);
      if (left === 0) sources.push(newer);
    }
  }
  return remaining;
}

/** Searches breadth first for the shortest cycle through the edge `start`. */
function cycleThrough<P extends OrderedPair>(
  start: P,
  outgoing: ReadonlyMap<unknown, readonly P[]>,
  remaining: ReadonlySet<unknown>,
  meter: Meter,
): P[] | undefined {
  const reachedBy = new Map<unknown, P>([[start.newer, start]]);
  const queue: unknown[] = [start.newer];
  for (const node of queue) {
    if (node === start.older) return pathTo(node, start, reachedBy);
    for (const each of outgoing.get(node) ?? []) {
      meter.step();
      if (!remaining.has(each.newer) || reachedBy.has(each.newer)) continue;
      reachedBy.set(each.newer, each);
      queue.push(each.newer);
    }
  }
  return undefined;
}

/** Returns the edges from `start` to `node`, by following `reachedBy` backwards. */
function pathTo<P extends OrderedPair>(
  node: unknown,
  start: P,
  reachedBy: ReadonlyMap<unknown, P>,
): P[] {
  const path: P[] = [];
  for (let current = node; ;) {
    const edge = reachedBy.get(current)!;
    path.unshift(edge);
    if (edge === start) return path;
    current = edge.older;
  }
}
