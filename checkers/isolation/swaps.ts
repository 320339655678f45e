/**
 * Repairs an assumed order of versions that led to cycles.
 *
 * Without it, one in six correct runs of the workload `write-read` stays undecided.
 */
import type { Graph } from './cycles/graph.ts';
import type { Cycle } from './cycles/search.ts';
import type { Meter } from '../meter.ts';

/**
 * The writer of the version that one of `to` was assumed to follow, in a dependency of that kind;
 * -1 for the initial version.
 */
export type EarlierOf = (from: number, to: number, kind: number) => number;

export type Swap = readonly [before: number, transaction: number];

/** For each cycle, its assumed dependencies in reverse. */
export const swapsOf = (
  cycles: readonly Cycle[],
  seen: Graph,
  transactions: number,
  earlierOf: EarlierOf,
): Swap[][] =>
  cycles.map(({ nodes, kinds }) =>
    nodes.flatMap((from, at): Swap[] => {
      const to = nodes[(at + 1) % nodes.length]!;
      if (from >= transactions || to >= transactions) return [];
      if (hasEdge(seen, from, to, kinds[at]!)) return [];
      const earlier = earlierOf(from, to, kinds[at]!);
      return earlier < 0 || earlier === to ? [] : [[to, earlier]];
    }),
  );

function hasEdge(graph: Graph, from: number, to: number, kind: number): boolean {
  for (let edge = graph.offsets[from]!; edge < graph.offsets[from + 1]!; edge++)
    if (graph.targets[edge] === to && graph.kinds[edge] === kind) return true;
  return false;
}

export interface Swapper {
  readonly made: readonly Swap[];
  /**
   * For each cycle, makes the possible swap of the closest transactions in `order`. If there is
   * none, it reverts earlier swaps nearby, and does not repeat them. False if nothing changed.
   */
  mend(swaps: readonly (readonly Swap[])[], graph: Graph, order: Int32Array): boolean;
}

export function swapper(meter: Meter): Swapper {
  let made: Swap[] = [];
  const takenBack = new Set<string>();
  return {
    get made() {
      return made;
    },
    mend(swaps, graph, order) {
      const place = new Int32Array(order.length);
      for (let at = 0; at < order.length; at++) place[order[at]!] = at;
      const distance = ([a, b]: Swap) => place[a]! - place[b]!;
      const isPossible = ([before, transaction]: Swap) =>
        !takenBack.has(`${before} ${transaction}`) &&
        !leads(graph, place, transaction, before, meter);
      let changed = false;
      for (const some of swaps) {
        const sorted = some
          .filter((swap) => distance(swap) > 0)
          .toSorted((a, b) => distance(a) - distance(b));
        const possible = sorted.find(isPossible);
        const around = possible === undefined ? madeAround(made, sorted, place) : [];
        if (possible !== undefined) made.push(possible);
        for (const swap of around) takenBack.add(swap.join(' '));
        made = made.filter((swap) => !around.includes(swap));
        changed ||= possible !== undefined || around.length > 0;
      }
      return changed;
    },
  };
}

/** The swaps within the part of the order that these others span. */
function madeAround(made: readonly Swap[], some: readonly Swap[], place: Int32Array): Swap[] {
  const places = some.flat().map((t) => place[t]!);
  const low = Math.min(...places);
  const high = Math.max(...places);
  const isInside = (t: number) => place[t]! >= low && place[t]! <= high;
  return made.filter((swap) => swap.some(isInside));
}

/** Whether edges lead from one node to another that comes later in the order. */
function leads(graph: Graph, place: Int32Array, from: number, to: number, meter: Meter): boolean {
  const seen = new Set([from]);
  for (const node of seen) {
    meter.step(graph.offsets[node + 1]! - graph.offsets[node]!);
    for (let edge = graph.offsets[node]!; edge < graph.offsets[node + 1]!; edge++) {
      const target = graph.targets[edge]!;
      if (target === to) return true;
      if (place[target]! < place[to]!) seen.add(target);
    }
  }
  return false;
}
