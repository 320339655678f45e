/**
 * Infers the commit order that causal consistency requires, by the axiom of Biswas & Enea (OOPSLA
 * 2019) and the algorithm of AWDIT (PLDI 2025, §4). If a transaction t2 precedes t3 through any
 * chain of sessions and reads, t3 must see t2's writes or later ones. So if t3 reads x from t1, and
 * t2 also writes x, t2 was committed before t1.
 *
 * The predecessors of t3 are a prefix of each session, so a vector clock describes them: one number
 * per session. In each session only the last writer of x in that prefix matters, and only if it
 * does not precede t1 anyway. Clocks are merged in topological order; `before` gives that order in
 * reverse.
 *
 * A session is the sequence of one client's transactions. Transaction number `count` is a virtual
 * one that wrote the initial values. `infer(t2, t1, t3, key)` reports one inferred order. `meter`
 * counts work and bytes of memory, and throws when the check's budget is spent.
 */
import { firstWhere } from '../../../src/core/data/sorted.ts';
import type { Components } from '../cycles/components.ts';
import type { Meter } from '../../meter.ts';
import type { Infer, Sessions } from './sessions.ts';

/** `before` holds the components of the graph of sessions and reads, which must be acyclic. */
export function inferCausal(
  all: Sessions,
  keys: number,
  before: Components,
  infer: Infer,
  meter: Meter,
): void {
  const { count, sessions, readFirst, readKey, readFrom } = all;
  const width = sessions.length;
  meter.take(count * (width + 2) * 4);
  // `clocks[t * width + s]` is how many transactions of session s precede t, or are t.
  const clocks = new Int32Array(count * width);
  // By transaction: its index in its session, and that session (-1 if it did not happen).
  const position = new Int32Array(count);
  const sessionOf = new Int32Array(count).fill(-1);
  for (const [number, session] of sessions.entries())
    for (const [index, t] of session.entries()) {
      sessionOf[t] = number;
      position[t] = index;
    }
  const writers = writersByKey(all, keys, meter);
  // Each transaction is a component of its own, and components are numbered in reverse.
  const order = new Int32Array(before.count);
  for (let t = 0; t <= count; t++) order[before.count - 1 - before.of[t]!] = t;
  for (const t3 of order) {
    if (t3 === count || sessionOf[t3]! < 0) continue;
    const session = sessionOf[t3]!;
    const clockStart = t3 * width;
    // Step 1: t3's clock merges those of its session predecessor and of the writers that it read.
    if (position[t3]! > 0)
      mergeClocks(clocks, clockStart, sessions[session]![position[t3]! - 1]! * width, width);
    for (let read = readFirst[t3]!; read < readFirst[t3 + 1]!; read++)
      if (readFrom[read] !== count) mergeClocks(clocks, clockStart, readFrom[read]! * width, width);
    // Step 2: for each read, find each session's last writer of the key that precedes t3.
    for (let read = readFirst[t3]!; read < readFirst[t3 + 1]!; read++) {
      const key = readKey[read]!;
      const t1 = readFrom[read]!;
      const end = writers.keyFirst[key + 1]!;
      for (let run = writers.keyFirst[key]!; run < end; run++) {
        const s = writers.session[run]!;
        const t2 = lastBefore(writers, run, position, clocks[clockStart + s]!);
        if (t2 < 0 || t2 === t1) continue;
        // The order is new only if t1's clock does not cover t2 already.
        if (t1 === count || position[t2]! >= clocks[t1 * width + s]!) infer(t2, t1, t3, key);
      }
      meter.step(width + end - writers.keyFirst[key]!);
    }
    // Step 3: t3 counts itself, for the transactions that follow it.
    clocks[clockStart + session] = position[t3]! + 1;
  }
}

function mergeClocks(clocks: Int32Array, target: number, other: number, width: number): void {
  for (let s = 0; s < width; s++) {
    const seen = clocks[other + s]!;
    if (seen > clocks[target + s]!) clocks[target + s] = seen;
  }
}

/** The writers of each key. A run is the writers of one key in one session, in order. */
interface Writers {
  /** The first run of each key, with one more element for the end. */
  readonly keyFirst: Int32Array;
  /** The session of each run. */
  readonly session: Int32Array;
  /** Where each run begins in `transaction`, with one more element for the end. */
  readonly first: Int32Array;
  readonly transaction: Int32Array;
}

/**
 * Builds the runs with a counting sort: one pass counts writes and runs, and a second fills them
 * in.
 */
function writersByKey(
  { sessions, writeFirst, writeKey }: Sessions,
  keys: number,
  meter: Meter,
): Writers {
  const size = writeFirst.at(-1)!;
  meter.take(size * 12 + keys * 12);
  const keyFirst = new Int32Array(keys + 1);
  const writeOffsets = new Int32Array(keys + 1);
  const lastSession = new Int32Array(keys).fill(-1);
  const visit = (onWrite: (key: number, t: number, session: number) => void): void => {
    for (const [number, session] of sessions.entries())
      for (const t of session)
        for (let i = writeFirst[t]!; i < writeFirst[t + 1]!; i++) onWrite(writeKey[i]!, t, number);
  };
  visit((key, _, session) => {
    writeOffsets[key + 1]!++;
    if (lastSession[key] !== session) keyFirst[key + 1]!++;
    lastSession[key] = session;
  });
  for (let key = 0; key < keys; key++) {
    writeOffsets[key + 1]! += writeOffsets[key]!;
    keyFirst[key + 1]! += keyFirst[key]!;
  }
  const runs = keyFirst[keys]!;
  const writers = {
    keyFirst,
    session: new Int32Array(runs),
    first: new Int32Array(runs + 1),
    transaction: new Int32Array(size),
  };
  const nextRun = keyFirst.slice(0, keys);
  lastSession.fill(-1);
  visit((key, t, session) => {
    if (lastSession[key] !== session) {
      writers.session[nextRun[key]!] = session;
      writers.first[nextRun[key]!++] = writeOffsets[key]!;
      lastSession[key] = session;
    }
    writers.transaction[writeOffsets[key]!++] = t;
  });
  writers.first[runs] = size;
  return writers;
}

/** The last transaction of a run among the first `seen` of its session; -1 if there is none. */
function lastBefore(
  { first, transaction }: Writers,
  run: number,
  position: Int32Array,
  seen: number,
): number {
  const isLater = (i: number) => position[transaction[i]!]! >= seen;
  const after = firstWhere(first[run]!, first[run + 1]!, isLater);
  return after === first[run] ? -1 : transaction[after - 1]!;
}
