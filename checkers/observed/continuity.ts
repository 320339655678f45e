/**
 * Tracks the starts of a role's nodes, and decides between which events they kept their memory and
 * their data.
 */
import { NodeConditions } from '../../src/core/event-rules/node-conditions.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { isBinding, type Observed, type ObservedStamp } from '../../src/core/model/observed.ts';
import type { ObservedGroup } from '../../src/core/seams/observed-invariant.ts';
import type { Discontinuity } from './discontinuities.ts';
import { EarliestTimes, likelyEarliestNs } from './earliest-times.ts';

/**
 * Which losses excuse a conflict. `possible`: all that dsp cannot rule out, so that any other
 * conflict is proved. `known`: those that dsp caused or the user declared, near the events.
 */
export type Excuses = 'possible' | 'known' | 'none';

export interface Continuity extends Omit<ObservedGroup, 'countCase'> {
  /** The starts on an emptied or damaged disk. */
  readonly losses: readonly ObservedStamp[];
  note(event: Observed): void;
}

type Span = readonly [fromNs: number, untilNs: number];

export function continuityOf(all: readonly Discontinuity[], excuses: Excuses): Continuity {
  const faults = all.filter(({ kind }) =>
    kind === 'opaque' ? excuses === 'possible' : excuses !== 'none',
  );
  const nodes = new Set<NodeId>();
  const starts = new Map<string, ObservedStamp>();
  const losses: ObservedStamp[] = [];
  const times = new EarliestTimes();
  const conditions = new NodeConditions();
  // After a failed write, a node's own supervisor may restart it without dsp's knowledge.
  const resets = faults.filter(({ kind }) => kind !== 'damage');
  const during = ([fromNs, untilNs]: Span): Discontinuity[] =>
    faults.filter((each) => each.fromNs <= untilNs && each.untilNs >= fromNs);
  const earliestNs = (event: ObservedStamp): number =>
    excuses === 'possible' ? times.certainNs(event) : likelyEarliestNs(event);
  /** The time within which both events happened. */
  const spanOf = (a: ObservedStamp, b: ObservedStamp): Span => [
    Math.min(earliestNs(a), earliestNs(b)),
    Math.max(a.timeNs, b.timeNs),
  ];
  const noteStart = (started: ObservedStamp): void => {
    const { node, seen, timeNs } = started;
    const previous = starts.get(`${node} ${seen.start - 1}`);
    nodes.add(node);
    starts.set(`${node} ${seen.start}`, started);
    const isEmptied = (seen.disk ?? 0) > (previous?.seen.disk ?? 0);
    const isDamaged = during([seen.sinceNs, timeNs]).some(({ kind }) => kind === 'damage');
    if (excuses !== 'none' && (isEmptied || isDamaged)) losses.push(started);
  };
  return {
    nodes,
    losses,
    conditions,
    note(event) {
      conditions.note(event);
      if (event.event === 'started') noteStart(event);
      if (event.event === 'generation-entered') times.note(event);
    },
    startedNs: ({ node, seen }) => starts.get(`${node} ${seen.start}`)?.seen.sinceNs ?? -Infinity,
    restartedNs: ({ node, seen }) =>
      starts.get(`${node} ${seen.start + 1}`)?.seen.sinceNs ?? Infinity,
    streamOf({ node, seen, timeNs, number }) {
      const stream = `${node} ${seen.start} ${seen.stream}`;
      if (resets.length === 0) return stream;
      const earlier = resets.filter((each) => each.fromNs <= timeNs && affects(each, node));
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
        !during(spanOf(earlier, later)).some(
          (each) => isCustom(each) || (each.kind === 'leaving' && affects(each, later.node)),
        )
      );
    },
    allKeptData(earlier, later) {
      const [fromNs, untilNs] = spanOf(earlier, later);
      // A removed node may start over as a cluster of its own. The others must still agree.
      const mayHaveLeft = ({ member }: Discontinuity): boolean =>
        excuses === 'possible' && (member === earlier.node || member === later.node);
      return (
        !losses.some(({ timeNs, seen }) => timeNs >= fromNs && seen.sinceNs <= untilNs) &&
        !during([fromNs, untilNs]).some((each) => isCustom(each) || mayHaveLeft(each))
      );
    },
    writeMayHaveFailed: (earlier, later) =>
      !isBinding(earlier) &&
      during(spanOf(earlier, later)).some(({ kind }) => kind === 'write-errors'),
  };
}

const isCustom = ({ kind }: Discontinuity): boolean => kind === 'opaque' || kind === 'reset';

export const affects = ({ member }: Discontinuity, node: NodeId): boolean =>
  member === undefined || member === node;
