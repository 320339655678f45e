/**
 * Completes the order of versions, and derives the dependencies from it. If the versions of a key
 * precede one another in a cycle, the key has no order: that is the anomaly `cyclic-versions`, and
 * nothing is derived from it.
 *
 *     1 (by T1) before 2 (by T2)     ww: T1 → T2
 *     a transaction read 1           wr: T1 → reader, rw: reader → T2
 *
 * Transactions, keys and mops (micro-operations: single reads and writes) are numbers that index
 * the columns of `Transactions`. An item is the number of one value of one key. A version has the
 * number of its item, and the initial version of key k has the number `itemCount + k`. Claims are
 * what the user asserts about the order of versions, and touches summarise each transaction's
 * accesses to a key. `known` is 1 for each transaction that is known to have happened. `meter`
 * counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { componentsOf, cyclicComponents } from '../cycles/components.ts';
import { edgeList, type EdgeList, type Graph, kinds } from '../cycles/graph.ts';
import type { SimpleAnomalies, TransactionFormatter } from '../findings.ts';
import type { Meter } from '../../meter.ts';
import { mopKinds, type Reads, type Transactions } from '../transactions.ts';
import type { Touches } from './touches.ts';
import { addVersionEdges, type Claims, reasons } from './version-order.ts';

/** Builds the graph from each version to its successors. An edge's kind is one of `reasons`. */
export function versionGraph(
  txns: Transactions,
  touches: Touches,
  claims: Claims,
  tools: {
    readonly words: TransactionFormatter;
    readonly anomalies: SimpleAnomalies;
    readonly meter: Meter;
  },
): Graph {
  const { meter } = tools;
  const nodes = txns.itemCount + txns.keyNames.length;
  const claimed = edgeList(meter);
  addVersionEdges(txns, touches, claims, claimed, meter);
  const graph = claimed.toGraph(nodes);
  const allEdges = edgeList(meter, graph.targets.length + nodes);
  const hasEarlier = new Uint8Array(nodes);
  forEdges(graph, (_, to) => (hasEarlier[to] = 1));
  forEdges(graph, (from, to, reason) => allEdges.add(from, to, reason));
  // A version that no claim puts after another one follows the initial version of its key.
  for (let item = 0; item < txns.itemCount; item++)
    if (touches.isVersion[item] === 1 && hasEarlier[item] === 0)
      allEdges.add(txns.itemCount + txns.itemKeys[item]!, item, reasons.initial);
  const versions = allEdges.toGraph(nodes);
  return graph.targets.length === 0 ? versions : withoutCyclicKeys(txns, versions, tools);
}

function forEdges(
  { nodes, offsets, targets, kinds }: Graph,
  onEdge: (from: number, to: number, kind: number) => void,
): void {
  for (let from = 0; from < nodes; from++)
    for (let edge = offsets[from]!; edge < offsets[from + 1]!; edge++)
      onEdge(from, targets[edge]!, kinds[edge]!);
}

/** Reports the keys whose versions form a cycle, and removes all edges of those keys. */
function withoutCyclicKeys(
  txns: Transactions,
  graph: Graph,
  {
    words,
    anomalies,
    meter,
  }: { words: TransactionFormatter; anomalies: SimpleAnomalies; meter: Meter },
): Graph {
  const cycles = cyclicComponents(componentsOf(graph, anyReason, meter));
  if (cycles.length === 0) return graph;
  const keyOf = (version: number) =>
    version < txns.itemCount ? txns.itemKeys[version]! : version - txns.itemCount;
  const broken = new Uint8Array(txns.keyNames.length);
  for (const versions of cycles) {
    const key = keyOf(versions[0]!);
    broken[key] = 1;
    const writers = [...versions].flatMap((v) => (v < txns.itemCount ? [txns.writer[v]!] : []));
    anomalies.add('cyclic-versions', [...new Set(writers)].slice(0, writersMax), () => {
      const shown = [...versions.subarray(0, writersMax)].map((version) =>
        version < txns.itemCount ? words.value(version) : 'none',
      );
      return `of key ${words.key(key)} the versions ${shown.join(', ')} each come before themselves`;
    });
  }
  const kept = edgeList(meter, graph.targets.length);
  forEdges(graph, (from, to, reason) => {
    if (broken[keyOf(from)] === 0) kept.add(from, to, reason);
  });
  return kept.toGraph(graph.nodes);
}

const anyReason = 255;
const writersMax = 6;

/** Keys whose versions are not totally ordered. */
export function unorderedRegisterKeys(
  { itemCount, itemKeys, keyNames }: Transactions,
  { isVersion }: Touches,
  versions: Graph,
  meter: Meter,
): number[] {
  // Visit the versions in topological order. A key is totally ordered exactly if an edge leads from
  // each of its versions to the next. The graph is acyclic, so each node is a component, and
  // components are numbered in reverse. 0 in `sorted` stands for an initial version.
  const { count, of } = componentsOf(versions, anyReason, meter);
  const sorted = new Int32Array(count);
  for (let version = 0; version < itemCount; version++)
    sorted[count - 1 - of[version]!] = version + 1;
  const last = new Int32Array(keyNames.length).fill(-1);
  const unordered = new Set<number>();
  for (const versionPlusOne of sorted) {
    const version = versionPlusOne - 1;
    if (version < 0 || isVersion[version] === 0) continue;
    const key = itemKeys[version]!;
    const before = last[key]!;
    last[key] = version;
    if (before < 0) continue;
    const { offsets, targets } = versions;
    if (!targets.subarray(offsets[before], offsets[before + 1]).includes(version))
      unordered.add(key);
  }
  return [...unordered];
}

/** Adds the ww, wr and rw edges between transactions that happened. `versions` has no cycle. */
export function addRegisterEdges(
  txns: Transactions,
  known: Uint8Array,
  reads: Reads,
  versions: Graph,
  edges: EdgeList,
  meter: Meter,
): void {
  const { itemCount, writer } = txns;
  for (let read = 0; read < reads.count; read++) {
    const reader = reads.transaction[read]!;
    const item = reads.saw[read]!;
    const version = item < 0 ? itemCount + txns.mopKey[reads.mop[read]!]! : item;
    const from = item < 0 ? -1 : writer[item]!;
    if (from >= 0 && from !== reader && known[from] === 1) edges.add(from, reader, kinds.wr);
    meter.step();
    for (let edge = versions.offsets[version]!; edge < versions.offsets[version + 1]!; edge++) {
      const next = versions.targets[edge]!;
      meter.step();
      if (next < itemCount && writer[next] !== reader) edges.add(reader, writer[next]!, kinds.rw);
    }
  }
  forEdges(versions, (earlier, later) => {
    if (earlier >= itemCount || later >= itemCount || writer[earlier] === writer[later]) return;
    edges.add(writer[earlier]!, writer[later]!, kinds.ww);
  });
}

/**
 * How many edges `addRegisterEdges` adds if versions are only known to follow the initial one: a
 * read depends on its writer, and all other writers of a key depend on a read that found nothing.
 */
export function dependenciesWithoutClaims(
  { first, mopKind, mopKey, itemKeys, keyNames, writer }: Transactions,
  known: Uint8Array,
  { count, mop: mopOf, transaction, saw }: Reads,
  isVersion: Uint8Array,
): number {
  const versionCounts = new Int32Array(keyNames.length);
  for (let item = 0; item < isVersion.length; item++)
    versionCounts[itemKeys[item]!]! += isVersion[item]!;
  // For a read that found nothing, the reader's own write of the key must not be counted. So the
  // keys that the reader writes are marked, once for each reader.
  const lastWriter = new Int32Array(keyNames.length).fill(-1);
  let dependencies = 0;
  for (let read = 0, markedReader = -1; read < count; read++) {
    const reader = transaction[read]!;
    if (saw[read]! >= 0) {
      const from = writer[saw[read]!]!;
      if (from >= 0 && from !== reader) dependencies += known[from]!;
      continue;
    }
    if (markedReader !== reader)
      for (let mop = first[reader]!; mop < first[reader + 1]!; mop++)
        if (mopKind[mop] === mopKinds.write) lastWriter[mopKey[mop]!] = reader;
    markedReader = reader;
    const key = mopKey[mopOf[read]!]!;
    dependencies += versionCounts[key]! - (lastWriter[key] === reader ? 1 : 0);
  }
  return dependencies;
}
