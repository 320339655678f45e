import { describe, expect, test } from 'vitest';
import { quorumReadBugs, quorumsBugs } from './bugs.ts';
import {
  quorumRead,
  quorumWrite,
  type MakeQuorumRead,
  type Quorums,
  type Replicas,
} from './leaderless-quorum.ts';
import { chooseQuorums } from './quorums.ts';

/** The state of a key is its highest number. */
const merging = () => ({ merge: Math.max, covers: (one: number, other: number) => one >= other });
const majorities = { read: 3, write: 3 };

/** Replicas in memory. Only the ones named by `reached` reply, in its order. */
function replicasWith(...states: number[]) {
  const reached = states.map((_, place) => place);
  const answering = (count: number): number[] => {
    if (reached.length < count) throw new Error('too few');
    return reached.slice(0, count);
  };
  const replicas: Replicas<number> = {
    ask: async (_, count) => answering(count).map((place) => states[place]!),
    async store(_, state, count) {
      for (const place of answering(count)) states[place] = Math.max(states[place]!, state);
    },
  };
  const reach = (...places: number[]) => void reached.splice(0, Infinity, ...places);
  const read = (how: MakeQuorumRead = quorumRead, quorums: Quorums = majorities) =>
    how({ replicas, quorums, merging })('key');
  const write = (change: (state: number) => number, quorums: Quorums = majorities) =>
    quorumWrite({ replicas, quorums, merging }, 'key', change);
  return { states, reach, read, write };
}

describe('a write', () => {
  test('follows on what a quorum has, and is on as many replicas as it needs', async () => {
    const { states, write } = replicasWith(0, 0, 7, 0, 0);
    expect(await write((state) => state + 1)).toBe(8);
    expect(states).toEqual([8, 8, 8, 0, 0]);
  });

  test('is not begun where too few replicas say what they have', async () => {
    const { states, reach, write } = replicasWith(0, 0, 0, 0, 0);
    reach(0, 1);
    await expect(write((state) => state + 1)).rejects.toThrow('too few');
    expect(states).toEqual([0, 0, 0, 0, 0]);
  });
});

describe('a read', () => {
  test('returns the newest value, and writes it back where too few have it', async () => {
    const { states, read } = replicasWith(7, 0, 0, 0, 0);
    expect(await read()).toBe(7);
    expect(states).toEqual([7, 7, 7, 0, 0]);
  });

  test('writes nothing back where enough replicas have the value', async () => {
    const { states, reach, read } = replicasWith(7, 7, 7, 0, 0);
    expect(await read()).toBe(7);
    expect(states).toEqual([7, 7, 7, 0, 0]);
    reach(2, 3, 4);
    expect(await read()).toBe(7);
  });

  test('is not followed by one that returns an older value, whichever replicas they ask', async () => {
    const { reach, read } = replicasWith(7, 0, 0, 0, 0);
    expect(await read()).toBe(7);
    reach(2, 3, 4);
    expect(await read()).toBe(7);
  });

  test('writes back what as many replicas have as it asked, where a write needs more', async () => {
    const { states, reach, read } = replicasWith(7, 7, 0, 0, 0);
    const quorums = { read: 2, write: 4 };
    expect(await read(quorumRead, quorums)).toBe(7);
    expect(states).toEqual([7, 7, 7, 7, 0]);
    reach(3, 4, 0, 1);
    expect(await read(quorumRead, quorums)).toBe(7);
  });
});

test('quorums are majorities, unless others are asked for', () => {
  expect(chooseQuorums(5, { read: 0, write: 0 })).toEqual({ read: 3, write: 3 });
  expect(chooseQuorums(4, { read: 0, write: 0 })).toEqual({ read: 3, write: 3 });
  expect(chooseQuorums(5, { read: 1, write: 5 })).toEqual({ read: 1, write: 5 });
});

describe('planted bugs', () => {
  test('no-write-back returns a value that the next read does not find', async () => {
    const { reach, read } = replicasWith(7, 0, 0, 0, 0);
    const { part } = quorumReadBugs['no-write-back'];
    expect(await read(part)).toBe(7);
    reach(2, 3, 4);
    expect(await read(part)).toBe(0);
  });

  test('async-read-repair returns though the value cannot be written back', async () => {
    const replicas: Replicas<number> = {
      ask: async () => [7, 0, 0],
      store: () => Promise.reject(new Error('too few')),
    };
    const options = { replicas, quorums: majorities, merging };
    expect(await quorumReadBugs['async-read-repair'].part(options)('key')).toBe(7);
    await expect(quorumRead(options)('key')).rejects.toThrow('too few');
  });

  test('r-plus-w-equals-n lets a read miss a finished write', async () => {
    const quorums = quorumsBugs['r-plus-w-equals-n'].part(5, { read: 0, write: 0 });
    expect(quorums).toEqual({ read: 2, write: 3 });
    const { reach, read, write } = replicasWith(0, 0, 0, 0, 0);
    await write(() => 7, quorums);
    reach(3, 4, 0);
    expect(await read(quorumRead, quorums)).toBe(0);
  });
});
