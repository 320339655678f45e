/**
 * Finds cycles that exist in every possible order of versions, even though the order is unobserved.
 *
 *     t3 read x from t1, t2 writes x too,      t2 wrote x before t1 did: otherwise t3 would have
 *     and t2 came before t3                    missed what t2 wrote, which is read skew (G-single)
 *
 * These orders follow from reads and sessions alone (Biswas & Enea, OOPSLA 2019), so they are cheap
 * to find. A cycle that needs one of them proves that there is either read skew or this cycle. So
 * it gets the name of the less severe of the two.
 *
 * A session is the sequence of one client's transactions. A variant is the order that a level
 * respects besides data dependencies, as an index into `variants`: 0 for none, 1 for each client's
 * order, 2 for real time too. `known` is 1 for each transaction that is known to have happened.
 * `meter` counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { edgeList, type Graph, inferred, kinds } from '../cycles/graph.ts';
import { type AnomalyCycle, findCycles } from '../cycles/search.ts';
import { type CycleName, cycleNames, variants } from '../levels/anomalies.ts';
import type { Meter } from '../../meter.ts';
import type { Transactions } from '../transactions.ts';
import { inferBy, type Inference } from '../weak/commits.ts';
import { type Infer, type Sessions, sessionsOf } from '../weak/sessions.ts';

export interface ForcedCycles {
  readonly cycles: readonly AnomalyCycle[];
  /** The reason for an edge of the kind `inferred`. */
  readonly inferenceOf: (from: number, to: number) => Inference;
}

/**
 * Returns some of these cycles. `graph` has no cycle that the level forbids; `variant` is that of
 * the level.
 */
export function forcedCycles(
  txns: Transactions,
  known: Uint8Array,
  graph: Graph,
  variant: number,
  meter: Meter,
): ForcedCycles {
  meter.stage('inferring the version order from reads');
  const sessions = sessionsFor(variant, sessionsOf(txns, known, meter));
  // The causal axiom infers more orders, but needs a vector clock entry for each pair of
  // transaction and session. If that is too much memory, the weaker read-atomic axiom is used.
  const axiom = sessions.count * sessions.sessions.length <= clocksMax ? 'causal' : 'read-atomic';
  const infer = (onInference: Infer) =>
    inferBy(axiom, sessions, txns.keyNames.length, onInference, meter);
  // Copy the graph, and add the inferred orders as ww edges (one write overwrites another).
  const edges = edgeList(meter, 2 * graph.targets.length);
  for (let from = 0; from < graph.nodes; from++)
    for (let edge = graph.offsets[from]!; edge < graph.offsets[from + 1]!; edge++)
      edges.add(from, graph.targets[edge]!, graph.kinds[edge]!);
  infer((earlier, later) => {
    // Number `txns.count` is the virtual initial transaction, which is not a node of this graph.
    if (later < txns.count) edges.add(earlier, later, kinds.ww);
  });
  const cycles: AnomalyCycle[] = [];
  findCycles(edges.toGraph(graph.nodes), txns.count, meter, (cycle) => {
    // Keep only the cycles that use an inferred edge: a ww edge that the original graph lacks.
    const marked = cycle.kinds.map((kind, step) =>
      kind === kinds.ww && !overwrites(graph, ...edgeOf(cycle, step)) ? inferred : kind,
    );
    if (marked.includes(inferred))
      cycles.push({ ...cycle, kinds: marked, name: weakened(cycle.name, variant) });
  });
  return withInferences(cycles, infer);
}

/** Limits the vector clocks to 256 MB. */
const clocksMax = 2 ** 26;

/** For levels that ignore the order of a client, each transaction is a separate session. */
const sessionsFor = (variant: number, all: Sessions): Sessions =>
  variant === 0 ? { ...all, sessions: all.sessions.flat().map((t) => [t]) } : all;

const edgeOf = ({ nodes }: AnomalyCycle, step: number): [from: number, to: number] => [
  nodes[step]!,
  nodes[(step + 1) % nodes.length]!,
];

function overwrites({ offsets, targets, kinds: kindOf }: Graph, from: number, to: number): boolean {
  for (let edge = offsets[from]!; edge < offsets[from + 1]!; edge++)
    if (targets[edge] === to && kindOf[edge] === kinds.ww) return true;
  return false;
}

/**
 * Returns the name of the less severe of this cycle and read skew, which is the alternative. Both
 * lists of names are sorted by falling severity. If the inference used sessions, the name gets at
 * least the suffix `-process`.
 */
function weakened(name: CycleName, variant: number): CycleName {
  const base = cycleNames.findLastIndex((each) => name.startsWith(each));
  const suffix = variants.findLastIndex((each) => name.endsWith(each));
  const severity = Math.max(base, cycleNames.indexOf('G-single-item'));
  return `${cycleNames[severity]!}${variants[Math.max(suffix, Math.min(variant, sessionVariant))]!}`;
}

const sessionVariant = variants.indexOf('-process');

/** Repeats the inference to record the reasons of these few cycles only, which saves memory. */
function withInferences(
  cycles: readonly AnomalyCycle[],
  infer: (onInference: Infer) => void,
): ForcedCycles {
  const found = new Map<string, Inference | undefined>();
  const edgesOf = (cycle: AnomalyCycle) =>
    [...cycle.nodes.keys()]
      .filter((step) => cycle.kinds[step] === inferred)
      .map((step) => edgeOf(cycle, step).join(' '));
  for (const edge of cycles.flatMap(edgesOf)) found.set(edge, undefined);
  if (cycles.length > 0)
    infer((earlier, later, reader, key) => {
      const edge = `${earlier} ${later}`;
      if (found.has(edge)) found.set(edge, found.get(edge) ?? { reader, key });
    });
  return {
    cycles: cycles.map((cycle) =>
      Object.assign({}, cycle, { readers: edgesOf(cycle).map((edge) => found.get(edge)!.reader) }),
    ),
    inferenceOf: (from, to) => found.get(`${from} ${to}`)!,
  };
}
