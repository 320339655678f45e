import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import type { ChangeEvent } from './change-history.ts';
import { stateWatch, type WatchedKeys } from './state-watch.ts';

const event = (revision: number, key = 'a'): ChangeEvent => [logIndex(revision), key, revision];
const everything: WatchedKeys = { match: 'prefix', key: '' };

function watched(eventsMax = 100) {
  const watch = stateWatch(simulatedNode().env(), { eventsMax });
  /** The events that a watch receives; `room` is how often its client accepts events. */
  const from = (revision: number, keys = everything, room = Infinity) => {
    const got: number[] = [];
    let left = room;
    const send = (events: readonly ChangeEvent[]): boolean => {
      if (left-- <= 0) return false;
      got.push(...events.map(([at]) => at));
      return true;
    };
    const cancel = watch.watch({ ...keys, from: revision, send, end: () => got.push(-1) });
    return { got, cancel };
  };
  const change = (...events: readonly ChangeEvent[]) => events.forEach((one) => watch.changed(one));
  return { watch, from, change };
}

describe('a state watch', () => {
  test('has what happened from its revision on, then what happens', () => {
    const { from, change } = watched();
    change(event(1), event(3), event(4));
    const { got, cancel } = from(3);
    change(event(6));
    expect(got).toEqual([3, 4, 6]);
    cancel!();
    change(event(7));
    expect(got).toEqual([3, 4, 6]);
  });

  test('has the events of its key, or of the keys that begin so', () => {
    const { from, change } = watched();
    const one = from(0, { match: 'key', key: 'a' });
    const some = from(0, { match: 'prefix', key: 'a' });
    change(event(1, 'a'), event(2, 'ab'), event(3, 'b'));
    expect([one.got, some.got]).toEqual([[1], [1, 2]]);
  });

  test('resumed on a node that is behind gets nothing until the node is where the client was', () => {
    const { from, change } = watched();
    change(event(1));
    const { got } = from(3);
    change(event(2));
    expect(got).toEqual([]);
    change(event(3));
    expect(got).toEqual([3]);
  });

  test('that asks for events which are no longer kept is refused', () => {
    const { from, change } = watched(2);
    change(event(1), event(2), event(3));
    expect(from(1).cancel).toBeUndefined();
    expect(from(2).got).toEqual([2, 3]);
  });

  test('whose client does not keep up is over', () => {
    const { watch, from, change } = watched();
    const { got } = from(0, everything, 1);
    change(event(1), event(2), event(3));
    expect([got, watch.watchers()]).toEqual([[1], 0]);
  });

  test('goes on over a snapshot, with the events that it carries', () => {
    const behind = watched();
    const ahead = watched();
    const { got } = behind.from(0);
    behind.change(event(1));
    ahead.change(event(1), event(2), event(3));
    behind.watch.load(ahead.watch.save());
    behind.change(event(4));
    expect(got).toEqual([1, 2, 3, 4]);
  });

  test('ends where a snapshot no longer has all that it missed', () => {
    const behind = watched(1);
    const ahead = watched(1);
    const { got } = behind.from(0);
    behind.change(event(1));
    ahead.change(event(1), event(2), event(3));
    behind.watch.load(ahead.watch.save());
    expect(got).toEqual([1, -1]);
  });
});
