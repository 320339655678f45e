/**
 * Finds clues about the split that gave a key a new range. A clue is a sentence that explains a
 * finding from the nodes' traces.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

const split = clueFinder({
  name: 'split',
  reads: ['range-split', 'started'],
  *find(events, { key, calls: [read], toNs }) {
    if (key === undefined || read === undefined) return;
    const split = only(events, 'range-split')
      .filter(({ at, timeNs }) => at <= key && timeNs <= toNs)
      .toSorted((a, b) => (a.at < b.at ? -1 : Number(a.at > b.at)))
      .at(-1);
    if (split === undefined) return;
    const { node, at, timeNs } = split;
    const where = at === key ? `exactly at ${key}` : `at ${at}, which put ${key} into a new range`;
    const when = timeNs >= read.fromNs ? 'during' : offsetText(timeNs, read.fromNs);
    const start = only(events, 'started').find(
      (each) => each.node === node && each.timeNs > timeNs && each.timeNs <= toNs,
    );
    yield clue(
      `${node} split a range ${where}, ${when} the ${read.f}${start ? `, and restarted ${offsetText(start.timeNs, timeNs)} the split` : ''}`,
      [split, `split a range at ${at}`],
      ...(start ? [[start, 'restarted'] as const] : []),
    );
  },
});

/** A split takes effect a moment after its event. */
const splitNsMax = 200 * nsPerMs;

const formerRange = clueFinder({
  name: 'former-range',
  reads: ['key-used', 'range-split', 'started'],
  *find(events, { key }) {
    if (key === undefined) return;
    const starts = only(events, 'started');
    let split: Traced<'range-split'> | undefined;
    for (const event of only(events, 'range-split', 'key-used')) {
      if (event.event === 'range-split') {
        if (event.at <= key && event.at > (split?.at ?? '')) split = event;
        continue;
      }
      if (split === undefined || event.key < split.at || event.partition >= split.at) continue;
      const start = lastAt(starts, event);
      if (event.timeNs - split.timeNs > splitNsMax && start && start.incarnation > 1)
        yield clue(
          `${offsetText(event.timeNs, split.timeNs)} the split at ${split.at}, ${event.node} still served ${event.key} from the old range that begins at "${event.partition}"; it had restarted ${offsetText(start.timeNs, event.timeNs)}`,
          [event, `served ${event.key} from its old range`],
        );
    }
  },
});

export const keyRangePartitionsClues = [split, formerRange];
