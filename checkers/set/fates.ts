/** Classifies each element of a set as stable, lost, partial or never read, from all reads. */
import type { Operation } from '../../src/core/history/operation.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Meter } from '../meter.ts';
import type { Atom } from '../linearizability/models/values.ts';
import type { Element, Elements, SetRead } from './elements.ts';
import { firstWhere } from '../../src/core/data/sorted.ts';

export interface Fate {
  readonly element: Atom;
  /**
   * `never-read`: nothing proves that it was ever in the set, or there was no read after the proof.
   * `partial`: some final reads have it, and others do not.
   */
  readonly kind: 'stable' | 'lost' | 'partial' | 'never-read';
  /** The operation whose result first proved that the element is in the set. */
  readonly known?: Operation;
  /** The last read without it that was invoked after that; if `partial`, a final one. */
  readonly late?: Operation;
  /** For a lost element: the last read with it, and the first of the reads that all lack it. */
  readonly lastSeen?: Operation | undefined;
  readonly firstMissed?: Operation;
  /** The time from the completion of `known` to the invocation of `late`; 0 without `late`. */
  readonly staleMs: number;
}

/** `toleratedMs`: a final read may lack the elements that have been known for less than this. */
export interface FinalReads {
  readonly reads: readonly SetRead[];
  readonly toleratedMs: number;
}

/** For every element that may have been added, in order. */
export function fatesOf(
  elements: Elements,
  reads: readonly SetRead[],
  final: FinalReads,
  meter: Meter,
  acknowledgedOnly = false,
): Fate[] {
  const lastSeen = lastReadOfEach(reads);
  const firstSeen = firstReadOfEach(acknowledgedOnly ? [] : reads);
  return [...elements.values()]
    .filter(({ added }) => added !== undefined)
    .map((element) => fateOf(element, reads, firstSeen, lastSeen, meter))
    .map((fate) => partialFate(fate, final, meter) ?? fate);
}

/**
 * Reclassifies a stable element as `partial` if some final read lacks it, and otherwise returns
 * undefined. This applies only to elements that were known before the first final read, because an
 * add of unknown outcome may take effect between two final reads.
 */
function partialFate(
  { element, kind, known, late }: Fate,
  { reads, toleratedMs }: FinalReads,
  meter: Meter,
): Fate | undefined {
  if (kind !== 'stable' || known === undefined || late === undefined) return undefined;
  if (known.completeIndex! > (reads[0]?.operation.invokeIndex ?? -1)) return undefined;
  const lacking = reads.findLast(({ elements }) => {
    meter.step();
    return !elements.has(element);
  })?.operation;
  if (lacking === undefined) return undefined;
  const staleMs = msBetween(known, lacking);
  if (staleMs < toleratedMs) return undefined;
  return { element, kind: 'partial', known, late: lacking, staleMs };
}

const msBetween = (known: Operation, late: Operation): number =>
  Math.round((late.callNs - known.returnNs) / nsPerMs);

/**
 * Classifies one element. It is lost if a read lacks it after it was known, and no read that ended
 * after that one began has it.
 */
function fateOf(
  { element, acknowledged }: Element,
  reads: readonly SetRead[],
  firstSeen: ReadByElement,
  lastSeen: ReadByElement,
  meter: Meter,
): Fate {
  const known = earlier(acknowledged, firstSeen.get(element));
  const lastReadWith = lastSeen.get(element);
  if (known === undefined) return { element, kind: 'never-read', staleMs: 0 };
  const late = lastLate(element, known, reads, meter);
  if (late === undefined)
    return {
      element,
      kind: lastReadWith === undefined ? 'never-read' : 'stable',
      known,
      staleMs: 0,
    };
  const isBack = lastReadWith !== undefined && lastReadWith.completeIndex! > late.invokeIndex;
  const staleMs = msBetween(known, late);
  if (isBack) return { element, kind: 'stable', known, late, staleMs };
  // The element is lost. Find the first read that began after it was last known to be there.
  const since = Math.max(known.completeIndex!, lastReadWith?.completeIndex ?? 0);
  const first = reads[firstWhere(0, reads.length, (i) => reads[i]!.operation.invokeIndex > since)];
  const firstMissed = first?.operation ?? late;
  return { element, kind: 'lost', known, late, staleMs, lastSeen: lastReadWith, firstMissed };
}

/** Returns the last read that began after the element was known and lacks it. */
function lastLate(
  element: Atom,
  known: Operation,
  reads: readonly SetRead[],
  meter: Meter,
): Operation | undefined {
  for (let i = reads.length - 1; i >= 0; i--) {
    const { operation, elements } = reads[i]!;
    if (operation.invokeIndex < known.completeIndex!) return undefined;
    meter.step();
    if (!elements.has(element)) return operation;
  }
  return undefined;
}

/** For each element, the read with it that completed last, or first. */
type ReadByElement = ReadonlyMap<Atom, Operation>;

const firstReadOfEach = (reads: readonly SetRead[]): ReadByElement =>
  readByElement(reads.toSorted((a, b) => b.completedAt - a.completedAt));

const lastReadOfEach = (reads: readonly SetRead[]): ReadByElement =>
  readByElement(reads.toSorted((a, b) => a.completedAt - b.completedAt));

/** Maps each element to the last read in the list that has it. */
function readByElement(reads: readonly SetRead[]): ReadByElement {
  const seen = new Map<Atom, Operation>();
  for (const { operation, elements } of reads)
    for (const element of elements) seen.set(element, operation);
  return seen;
}

function earlier(a: Operation | undefined, b: Operation | undefined): Operation | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return a.completeIndex! < b.completeIndex! ? a : b;
}
