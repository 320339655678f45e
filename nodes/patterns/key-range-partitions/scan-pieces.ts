/**
 * How a scan is divided among partitions. Each node receives the spans that it owns according to
 * the map of the node that scans. That map may be old:
 *   n5 asks n4 for `a` up to `z`; n4 has split that at `m` and still owns both;
 *   n4 reads its range `a`, which ends at `m`; n5 continues at `z`, and `m` is never read.
 * So an owner reads the whole requested span, or replies that it does not own a part of it.
 */
import type { Assigned } from '../fixed-partitions/assigned.ts';
import type { PartitionMap } from '../fixed-partitions/partition-map.ts';

/** From one position in the map up to but excluding another. `until` is null for no upper bound. */
export interface KeySpan {
  readonly from: string;
  readonly until: string | null;
}

/** The part of a span that is in one partition. */
export interface ScanPiece extends KeySpan {
  readonly partition: Assigned;
}

/** Divides a span by the partitions of the map. */
export type CutScan = (map: PartitionMap<Assigned>, span: KeySpan) => readonly ScanPiece[];

export const cutScan: CutScan = (map, span) =>
  map
    .map((partition, index): ScanPiece => {
      const from = partition.start < span.from ? span.from : partition.start;
      return { from, until: earlier(map[index + 1]?.start ?? null, span.until), partition };
    })
    .filter(isNonEmpty);

/** What an owner with this map reads for a piece. */
export type SpanToRead = (map: PartitionMap, piece: KeySpan) => KeySpan;

/** The whole piece, whatever the owner's map says. A planted bug reads less. */
export const spanToRead: SpanToRead = (_, piece) => piece;

export const isInSpan = ({ from, until }: KeySpan, position: string): boolean =>
  position >= from && (until === null || position < until);

/** The lower of two upper bounds, where null means unbounded. */
const earlier = (a: string | null, b: string | null): string | null =>
  a === null || (b !== null && b < a) ? b : a;

const isNonEmpty = ({ from, until }: KeySpan): boolean => until === null || from < until;
