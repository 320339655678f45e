import { describe, expect, test } from 'vitest';
import { makeLocks } from './locks.ts';

/** Locks, and the order in which they were granted. */
function observedLocks() {
  const locks = makeLocks();
  const granted: string[] = [];
  const take = (holder: string, ...keys: readonly string[]): void =>
    locks.acquire(holder, keys, () => void granted.push(holder));
  return { locks, granted, take };
}

describe('locks', () => {
  test('are granted at once if no transaction holds or waits for the keys', () => {
    const { locks, granted, take } = observedLocks();
    take('one', 'x', 'y');
    take('other', 'z');
    expect(granted).toEqual(['one', 'other']);
    expect(locks.has('one')).toBe(true);
  });

  test('are granted in the order of asking, and never in part', () => {
    const { locks, granted, take } = observedLocks();
    take('first', 'x');
    take('second', 'x', 'y');
    take('third', 'y');
    expect(granted).toEqual(['first']);
    expect(locks.has('third')).toBe(false);
    locks.release('first');
    expect(granted).toEqual(['first', 'second']);
    locks.release('second');
    expect(granted).toEqual(['first', 'second', 'third']);
  });

  test('are not waited for any longer by who gives up', () => {
    const { locks, granted, take } = observedLocks();
    take('first', 'x');
    take('second', 'x', 'y');
    take('third', 'y');
    locks.release('second');
    expect(granted).toEqual(['first', 'third']);
    locks.release('first');
    locks.release('third');
    expect(locks.size).toBe(0);
  });

  test('are on keys that are wanted until the last who asked has released them', () => {
    const { locks, take } = observedLocks();
    take('first', 'x');
    take('second', 'x', 'y');
    expect([...locks.wanted()]).toEqual(['x', 'y']);
    locks.release('first');
    locks.release('second');
    expect(locks.wanted().size).toBe(0);
  });

  test('may be released as soon as they are granted', () => {
    const { locks, granted, take } = observedLocks();
    take('first', 'x');
    for (const reader of ['a', 'b', 'c'])
      locks.acquire(reader, ['x'], () => {
        locks.release(reader);
        granted.push(reader);
      });
    locks.release('first');
    expect(granted.toSorted()).toEqual(['a', 'b', 'c', 'first']);
    expect(locks.size).toBe(0);
  });
});
