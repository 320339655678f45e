/**
 * Tracks the starts of a role's nodes, and decides between which events they certainly kept their
 * memory and their data.
 */
import type { NodeId } from '../../src/core/model/ids.ts';
import { isFromStatus, type ObservedStamp } from '../../src/core/model/observed.ts';
import type { ObservedGroup } from '../../src/core/seams/observed-invariant.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import type { Discontinuity } from './discontinuities.ts';

export interface Continuity extends Omit<ObservedGroup, 'countCase'> {
  noteStart(started: ObservedStamp): void;
}

/** A status shows a state that began before the request. This spans several polls. */
const statusAgeNs = 10 * nsPerSecond;

export function continuityOf(discontinuities: readonly Discontinuity[]): Continuity {
  const nodes = new Set<NodeId>();
  const starts = new Map<string, ObservedStamp>();
  /** The starts on an emptied or damaged disk. */
  const losses: ObservedStamp[] = [];
  // After a failed write, a node's own supervisor may restart it without dsp's knowledge.
  const resets = discontinuities.filter(({ kind }) => kind !== 'damage');
  const overlaps = (kind: Discontinuity['kind'], fromNs: number, untilNs: number): boolean =>
    discontinuities.some(
      (each) => each.kind === kind && each.fromNs <= untilNs && each.untilNs >= fromNs,
    );
  const startedNs = ({ node, seen }: ObservedStamp): number =>
    starts.get(`${node} ${seen.start}`)?.seen.sinceNs ?? Number.NEGATIVE_INFINITY;
  return {
    nodes,
    startedNs,
    restartedNs: ({ node, seen }) =>
      starts.get(`${node} ${seen.start + 1}`)?.seen.sinceNs ?? Infinity,
    noteStart(started) {
      const { node, seen, timeNs } = started;
      const previous = starts.get(`${node} ${seen.start - 1}`);
      nodes.add(node);
      starts.set(`${node} ${seen.start}`, started);
      const isEmptied = (seen.disk ?? 0) > (previous?.seen.disk ?? 0);
      if (isEmptied || overlaps('damage', seen.sinceNs, timeNs)) losses.push(started);
    },
    streamOf({ node, seen, timeNs, number }) {
      const stream = `${node} ${seen.start} ${seen.stream}`;
      if (resets.length === 0) return stream;
      const earlier = resets.filter(({ fromNs }) => fromNs <= timeNs);
      // While such a fault lasts, a reset may lie between any two events.
      const isDuring = earlier.some(({ untilNs }) => untilNs >= timeNs);
      return `${stream} ${earlier.length}${isDuring ? ` ${number}` : ''}`;
    },
    nodeKeptData(earlier, later) {
      const isBetween = (loss: ObservedStamp): boolean =>
        loss.seen.start <= later.seen.start &&
        (earlier.node === later.node
          ? loss.seen.start > earlier.seen.start
          : loss.timeNs >= earliestNs(earlier));
      return (
        !losses.some((loss) => loss.node === later.node && isBetween(loss)) &&
        !overlaps('opaque', ...spanOf(earlier, later)) &&
        !overlaps('leaving', ...spanOf(earlier, later))
      );
    },
    allKeptData(earlier, later) {
      const [fromNs, untilNs] = spanOf(earlier, later);
      return (
        !losses.some(({ timeNs, seen }) => timeNs >= fromNs && seen.sinceNs <= untilNs) &&
        !overlaps('opaque', fromNs, untilNs)
      );
    },
    writeMayHaveFailed: (earlier, later) => overlaps('write-errors', ...spanOf(earlier, later)),
  };
}

const earliestNs = (event: ObservedStamp): number =>
  event.seen.sinceNs - (isFromStatus(event) ? statusAgeNs : 0);

/** The time within which both events happened. */
const spanOf = (a: ObservedStamp, b: ObservedStamp): [number, number] => [
  Math.min(earliestNs(a), earliestNs(b)),
  Math.max(a.timeNs, b.timeNs),
];
