/** The guarantees of key ranges, checked in true time. */
import { eventInvariant, held, vacuous, violated } from '../../../src/core/seams/invariant.ts';
import type { Traced } from '../../../src/core/model/trace.ts';

/**
 * A range extends to the next start, so the map has no gaps or overlaps as long as each split key
 * is new and no other range begins between the start of its range and the key.
 */
export const rangesDoNotOverlap = eventInvariant<'started' | 'range-split'>({
  name: 'ranges-do-not-overlap',
  description: 'a range is split within its own bounds',
  reads: ['started', 'range-split'],
  provedByItsEvents: true,
  begin() {
    let starts = 0;
    const splits: Traced<'range-split'>[] = [];
    return {
      onEvent(event) {
        if (event.event === 'started') {
          starts++;
          return undefined;
        }
        const { node, range, at } = event;
        const between = splits.find((split) => split.at > range && split.at <= at);
        if (between !== undefined)
          return violated(
            `${node} split the range from "${range}" at ${at}, though another began at ${between.at}`,
            [between, event],
          );
        splits.push(event);
      },
      atEnd() {
        if (starts === 0) return vacuous('no node was started');
        // A store with hashed partitions never splits any, so a run without splits passes.
        return held(`${splits.length} splits, each within its own range`, splits.length);
      },
    };
  },
});

/** Each use of a key by another node than the last must come from a later state of the map. */
export const oneOwnerForAKey = eventInvariant<'key-used'>({
  name: 'one-owner-for-a-key',
  description:
    'once a key has a new owner, no earlier owner accepts work on it, even when ranges are split',
  reads: ['key-used'],
  provedByItsEvents: true,
  begin() {
    const newest = new Map<string, Traced<'key-used'>>();
    return {
      onEvent(event) {
        const { key, node } = event;
        const last = newest.get(key);
        if (last !== undefined && last.node !== node && !isLater(event, last))
          return violated(
            `${node} accepted work on ${key} after ${last.node} had become its owner`,
            [last, event],
          );
        newest.set(key, event);
      },
      atEnd: () =>
        newest.size === 0
          ? vacuous('no node accepted work on any key')
          : held(`${newest.size} keys, each with one owner at a time`),
    };
  },
});

/**
 * Whether use `a` comes from a later state of the map than `b`. `partition` is the start of the
 * key's range, which splits only raise. Within one range, `change` numbers the states.
 */
export const isLater = (a: Traced<'key-used'>, b: Traced<'key-used'>): boolean =>
  a.partition === b.partition ? a.change > b.change : a.partition > b.partition;
