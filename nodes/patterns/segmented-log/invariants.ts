/** The guarantee of a segmented log: the concatenated files are the log. */
import type { NodeId } from '../../../src/core/model/ids.ts';
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

type SegmentStart = Traced<'segment-begun'>;

/** A segment has to begin with the entry in its name, directly after the previous segment. */
export const segmentsAreContiguous = eventInvariant<'segment-begun'>({
  name: 'segments-are-contiguous',
  description:
    'each segment of a log begins with the entry in its name, after the last one before it',
  reads: ['segment-begun'],
  provedByItsEvents: true,
  begin() {
    const newest = new Map<NodeId, SegmentStart>();
    let segments = 0;
    return {
      onEvent(event) {
        const problem = problemOf(event);
        const before = newest.get(event.node);
        if (problem !== undefined) return violated(problem, before ? [before, event] : [event]);
        segments++;
        newest.set(event.node, event);
      },
      atEnd: () =>
        segments === 0
          ? vacuous('no segment was started')
          : held(`${segments} segments, each after the one before it`),
    };
  },
});

function problemOf({ node, base, first, last }: SegmentStart): string | undefined {
  if (first !== last + 1)
    return `a segment of ${node} begins with entry ${first}, and the one before it ends with ${last}`;
  if (base !== first)
    return `a segment of ${node} is named ${base}, and begins with entry ${first}`;
  return undefined;
}
