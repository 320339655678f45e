/**
 * Repairs an assumed order of versions that led to cycles, by swapping pairs of writers (see
 * `whole-orders.ts`). Without this, one in six correct runs of the `write-read` workload stays
 * undecided.
 *
 * Where reads do not show in which order a key was written, the checker assumes an order and looks
 * for cycles. A cycle that uses an assumed edge may vanish if the two writers are swapped. Nodes
 * from `transactions` up are helpers for real time, and are never swapped.
 */
import type { Graph } from './cycles/graph.ts';
import type { AnomalyCycle } from './cycles/search.ts';
import type { Meter } from '../meter.ts';

/**
 * For a dependency of that kind, returns the writer of the version that `to`'s version was assumed
 * to follow, or -1 for the initial version.
 */
export type EarlierOf = (from: number, to: number, kind: number) => number;

/** A constraint for the next attempt: `before` must precede `transaction`. */
export type Swap = readonly [before: number, transaction: number];

/** For each cycle, returns the swaps that reverse its assumed edges, which `observed` lacks. */
export const swapsOf = (
  cycles: readonly AnomalyCycle[],
  observed: Graph,
  transactions: number,
  earlierOf: EarlierOf,
): Swap[][] =>
  cycles.map(({ nodes, kinds }) =>
    nodes.flatMap((from, i): Swap[] => {
      const to = nodes[(i + 1) % nodes.length]!;
      if (from >= transactions || to >= transactions) return [];
      if (hasEdge(observed, from, to, kinds[i]!)) return [];
      const earlier = earlierOf(from, to, kinds[i]!);
      return earlier < 0 || earlier === to ? [] : [[to, earlier]];
    }),
  );

function hasEdge(graph: Graph, from: number, to: number, kind: number): boolean {
  for (let edge = graph.offsets[from]!; edge < graph.offsets[from + 1]!; edge++)
    if (graph.targets[edge] === to && graph.kinds[edge] === kind) return true;
  return false;
}

export interface Swapper {
  /** The swaps that were made and not reverted. */
  readonly made: readonly Swap[];
  /**
   * For each cycle, makes the possible swap whose transactions are closest in `order`. If none is
   * possible, it reverts earlier swaps nearby and never repeats them. Returns whether anything
   * changed.
   */
  repair(swaps: readonly (readonly Swap[])[], graph: Graph, order: Int32Array): boolean;
}

export function swapper(meter: Meter): Swapper {
  let made: Swap[] = [];
  const reverted = new Set<string>();
  return {
    get made() {
      return made;
    },
    repair(swaps, graph, order) {
      const position = new Int32Array(order.length);
      for (let i = 0; i < order.length; i++) position[order[i]!] = i;
      const distance = ([a, b]: Swap) => position[a]! - position[b]!;
      // A swap is impossible if it was reverted, or if the graph forces the opposite order.
      const isPossible = ([before, transaction]: Swap) =>
        !reverted.has(`${before} ${transaction}`) &&
        !hasPath(graph, position, transaction, before, meter);
      let changed = false;
      for (const candidates of swaps) {
        const sorted = candidates
          .filter((swap) => distance(swap) > 0)
          .toSorted((a, b) => distance(a) - distance(b));
        const possible = sorted.find(isPossible);
        const toRevert = possible === undefined ? madeAround(made, sorted, position) : [];
        if (possible !== undefined) made.push(possible);
        for (const swap of toRevert) reverted.add(swap.join(' '));
        made = made.filter((swap) => !toRevert.includes(swap));
        changed ||= possible !== undefined || toRevert.length > 0;
      }
      return changed;
    },
  };
}

/** Returns the swaps already made that touch the part of the order which `candidates` span. */
function madeAround(
  made: readonly Swap[],
  candidates: readonly Swap[],
  position: Int32Array,
): Swap[] {
  const positions = candidates.flat().map((t) => position[t]!);
  const low = Math.min(...positions);
  const high = Math.max(...positions);
  const isInside = (t: number) => position[t]! >= low && position[t]! <= high;
  return made.filter((swap) => swap.some(isInside));
}

/** Whether edges lead from one node to another that comes later in the order. */
function hasPath(
  graph: Graph,
  position: Int32Array,
  from: number,
  to: number,
  meter: Meter,
): boolean {
  const seen = new Set([from]);
  for (const node of seen) {
    meter.step(graph.offsets[node + 1]! - graph.offsets[node]!);
    for (let edge = graph.offsets[node]!; edge < graph.offsets[node + 1]!; edge++) {
      const target = graph.targets[edge]!;
      if (target === to) return true;
      if (position[target]! < position[to]!) seen.add(target);
    }
  }
  return false;
}
