import { expect, test } from 'vitest';
import { parseDiskCall } from '../../../core/faults/crash-point.ts';
import type { PointStates } from '../../../core/faults/point-states.ts';
import type { SweepDepth } from '../../../core/model/sweep.ts';
import { candidatesOf } from './candidates.ts';
import { pointNameOf } from './point-names.ts';
import { PointQueue } from './queue.ts';
import { TriedStates } from './tried-states.ts';

/** Of 100 samples, by a key that is the state's name and a situation. */
const seenAt = (point: string, counts: Record<string, number>): PointStates => ({
  point,
  phase: 'running',
  samples: 100,
  states: Object.entries(counts).map(([key, count]) => ({ name: key.split(' ')[0]!, key, count })),
});

/** Works through a queue as a sweep would, with a disk that offers what it was seen to. */
function sweep(depth: SweepDepth, calls: readonly string[], seen: readonly PointStates[]) {
  const states = new TriedStates(depth);
  states.update(seen);
  const queue = new PointQueue(depth, states);
  const reachable = calls.map((name) => ({ call: parseDiskCall(name)!, origin: {} }));
  const candidates = candidatesOf(reachable, false).filter(({ step }) => step.way === 'crash');
  const crashes: Record<string, string[]> = {};
  for (let next = queue.next(candidates); next; next = queue.next(candidates)) {
    const { step } = next;
    const { id } = pointNameOf(step);
    const tried: string[] = (crashes[id] = []);
    const options = () => states.optionsAt(step, tried)!;
    while (options().due.length > 0) {
      const { name, except } = options().due[0]!;
      const offered = seen.find(({ point }) => point === id)!.states;
      states.noteTried(step, [
        offered.find((each) => each.name === name && !except!.includes(each.key))!.key,
      ]);
      tried.push(name);
    }
    const { equal, rare } = options();
    queue.done(next, { isReached: true, slowness: 1, states: { tried, equal, left: rare } });
  }
  return { crashes, totals: queue.totals(candidates) };
}

const unsynced = { 'all-kept a': 100, 'torn a': 25, 'data-lost a': 100, 'names-lost b': 1 };
const synced = { 'all-kept c': 100 };
const log = [
  seenAt('before-write:log', synced),
  seenAt('after-write:log', unsynced),
  seenAt('before-sync:log', unsynced),
  seenAt('after-sync:log', synced),
];

test('the harshest state comes first, equal points are skipped, and rare states count as left', () => {
  const { crashes, totals } = sweep('reduced', ['write:log', 'sync:log'], log);
  expect(crashes).toEqual({
    'before-sync:log': ['data-lost', 'torn', 'all-kept'],
    'after-sync:log': ['all-kept'],
  });
  expect(totals.points).toEqual({ tried: 2, equal: 1, left: 1 });
  expect(totals.states).toEqual({ tried: 4, equal: 4, left: 2 });
});

test('the depth all takes every point in every state', () => {
  const { totals } = sweep('all', ['write:log', 'sync:log'], log);
  expect(totals.points).toEqual({ tried: 4, equal: 0, left: 0 });
  expect(totals.states).toEqual({ tried: 10, equal: 0, left: 0 });
});

test('a state is tried before each of the two syncs of a commit', () => {
  const twice = seenAt('before-sync:db', {
    'data-lost pages': 50,
    'data-lost root': 50,
    'torn pages': 50,
  });
  const { crashes } = sweep('reduced', ['sync:db'], [twice, seenAt('after-sync:db', synced)]);
  expect(crashes['before-sync:db']).toEqual(['data-lost', 'torn', 'data-lost']);
});

test('with more points than its budget, a sweep begins with the rename, and counts the rest', () => {
  const calls = [...Array.from({ length: 100 }, (_, i) => `write:table${i}`), 'rename:manifest'];
  const seen = calls
    .flatMap((call) => [`before-${call}`, `after-${call}`])
    .map((point) => seenAt(point, { [`all-kept ${point}`]: 100 }));
  const { crashes, totals } = sweep('first', calls, seen);
  expect(Object.keys(crashes)[0]).toBe('after-rename:manifest');
  expect(totals.points).toEqual({ tried: 20, equal: 0, left: 182 });
});

test('after a state has broken a cluster, the next one tries the others first', () => {
  const states = new TriedStates('all');
  states.update(log);
  const queue = new PointQueue('all', states);
  const reachable = ['write:log', 'sync:log'].map((name) => ({
    call: parseDiskCall(name)!,
    origin: {},
  }));
  const candidates = candidatesOf(reachable, false).filter(({ step }) => step.way === 'crash');
  const first = queue.next(candidates)!;
  const outcome = {
    isReached: true,
    slowness: 1,
    states: { tried: ['data-lost'], equal: [], left: [] },
  };
  states.noteTried(first.step, ['data-lost a']);
  queue.done(first, outcome);
  const rest = queue.failed(first, outcome)!;
  states.keepSamples();
  states.update([]);
  const dueAt = ({ step }: typeof first) => states.optionsAt(step)!.due.map(({ name }) => name);
  expect(dueAt(rest)).toEqual(['names-lost', 'torn', 'all-kept']);
  const other = candidates.find(({ step }) => pointNameOf(step).id === 'after-write:log')!;
  expect(dueAt(other).at(-1)).toBe('data-lost');
  expect(queue.failed(rest, outcome)).toBeUndefined();
});

test('a promise gets failed reads until one has been reached', () => {
  const queue = new PointQueue('first', new TriedStates('first'));
  const reachable = ['write:log', 'read:log', 'stat:log', 'open:log'].map((name) => ({
    call: parseDiskCall(name)!,
    origin: {},
  }));
  const candidates = candidatesOf(reachable, false);
  const tried = [false, true].map((isReached) => {
    const next = queue.nextFailedRead(candidates)!;
    queue.done(next, { isReached, slowness: 1 });
    return pointNameOf(next.step).id;
  });
  expect(tried).toEqual(['fail-read:log', 'fail-open:log']);
  expect(queue.nextFailedRead(candidates)).toBeUndefined();
});
