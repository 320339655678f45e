/**
 * Finds clues about the split that gave a key a new range. A clue is a sentence that explains a
 * finding from the nodes' traces.
 *
 * `find` gets the whole run's events of the types in `reads`, and the finding (a violation that a
 * checker reported). Its `calls` are client operations, each with its function `f`. `only` filters
 * events by type. `lastAt(events, x)` is the last event at the node of `x`, up to the time of `x`.
 * `offsetText(a, b)` describes time `a` relative to `b`, as in "35 ms before". A clue's `[event,
 * text]` pairs are drawn in the report.
 */
import { offsetText } from '../../../src/core/text/duration.ts';
import { aboutRestart, clue, clueFinder, lastAt, only } from '../../../src/core/seams/clue.ts';
import { nsPerMs } from '../../../src/core/time.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * Reports the split that began the range of the finding's key, and a restart of the node after it.
 * A split's `at` is the first key of the new range.
 */
const split = clueFinder({
  name: 'split',
  reads: ['range-split', 'started'],
  *find(events, { key, calls: [read], toNs }) {
    if (key === undefined || read === undefined) return;
    // Of the splits at or below the key, the one with the highest split key.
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
    yield aboutRestart(
      clue(
        `${node} split a range ${where}, ${when} the ${read.f}${start ? `, and restarted ${offsetText(start.timeNs, timeNs)} the split` : ''}`,
        [split, `split a range at ${at}`],
        ...(start ? [[start, 'restarted'] as const] : []),
      ),
      start !== undefined,
    );
  },
});

/**
 * How long the old range may still serve a key after a split, which takes effect a moment after its
 * event.
 */
const splitNsMax = 200 * nsPerMs;

/** Reports a restarted node that served a key from its old range, well after that was split. */
const formerRange = clueFinder({
  name: 'former-range',
  reads: ['key-used', 'range-split', 'started'],
  *find(events, { key }) {
    if (key === undefined) return;
    const starts = only(events, 'started');
    /** The split with the highest split key so far that is at or below the finding's key. */
    let split: Traced<'range-split'> | undefined;
    for (const event of only(events, 'range-split', 'key-used')) {
      if (event.event === 'range-split') {
        if (event.at <= key && event.at > (split?.at ?? '')) split = event;
        continue;
      }
      // Only a use of a key at or above the split key, from a range that begins below it.
      if (split === undefined || event.key < split.at || event.partition >= split.at) continue;
      const start = lastAt(starts, event);
      if (event.timeNs - split.timeNs > splitNsMax && start && start.incarnation > 1)
        yield aboutRestart(
          clue(
            `${offsetText(event.timeNs, split.timeNs)} the split at ${split.at}, ${event.node} still served ${event.key} from the old range that begins at "${event.partition}"; it had restarted ${offsetText(start.timeNs, event.timeNs)}`,
            [event, `served ${event.key} from its old range`],
          ),
        );
    }
  },
});

export const keyRangePartitionsClues = [split, formerRange];
