import { describe, expect, test } from 'vitest';
import { seededRandom } from '../../../src/core/random.ts';
import {
  simulatedNode,
  type SimulatedNode,
} from '../../../src/simulator/simulated-node.fixture.ts';
import { generation } from '../generation-clock/generation.ts';
import { event, traceFrom } from '../trace.fixture.ts';
import { beforeFirst, logIndex, type LogPosition } from '../write-ahead-log/entry.ts';
import { logOptions } from '../write-ahead-log/log.fixture.ts';
import { openWriteAheadLog, type WriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import { segmentedLogBugs } from './bugs.ts';
import { segmentsAreContiguous } from './invariants.ts';
import { openSegments, type OpenSegments } from './segmented-log.ts';

const g1 = generation(1);
const at = (index: number): LogPosition => ({ index: logIndex(index), generation: g1 });

const open = (
  node: SimulatedNode,
  snapshot = beforeFirst,
  segments: OpenSegments = openSegments,
): Promise<WriteAheadLog<number>> =>
  node.settle(
    openWriteAheadLog<number>(node.env(), {
      ...logOptions,
      snapshot,
      openSegments: segments,
      segmentBytesMax: 150,
    }),
  );

/** Appends the numbers, each synced: about three to a segment. */
async function fill(node: SimulatedNode, log: WriteAheadLog<number>, to: number): Promise<void> {
  while (log.last.index < to) {
    log.append(g1, log.last.index + 1);
    await node.settle(log.sync());
  }
}

const all = { entriesMax: 1000, bytesMax: 1e6 };
const commandsOf = (log: WriteAheadLog<number>): number[] =>
  log.entriesFrom(log.first, all).map(({ command }) => command);
const filesOf = (node: SimulatedNode): number[] =>
  node.folder.list().map((name) => Number(name.split('-')[1]));

async function filled(to: number) {
  const node = simulatedNode();
  const log = await open(node);
  await fill(node, log, to);
  return { node, log };
}

describe('segmented log', () => {
  test('is a sequence of files that are named by their first entries, and is read as one log', async () => {
    const { node } = await filled(10);
    expect(filesOf(node)).toEqual([1, 4, 7, 10]);
    node.restart('power-loss');
    expect(commandsOf(await open(node))).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  });

  test('whole segments are discarded, and never one that has a later entry', async () => {
    const { node, log } = await filled(10);
    await node.settle(log.discardTo(logIndex(5)));
    expect(filesOf(node)).toEqual([4, 7, 10]);
    expect([log.first, log.generationAt(logIndex(3)), log.generationAt(logIndex(2))]).toEqual([
      4, 1, 0,
    ]);
    expect(commandsOf(log)[0]).toBe(4);
    await node.settle(log.discardTo(logIndex(6)));
    expect(filesOf(node)).toEqual([7, 10]);
  });

  test('opening reads what a snapshot does not cover, and refuses a log without its beginning', async () => {
    const { node, log } = await filled(10);
    await node.settle(log.discardTo(logIndex(3)));
    node.restart('kill');
    await expect(open(node)).rejects.toThrow('begins with entry 4, and no snapshot');
    expect(commandsOf(await open(node, at(7)))).toEqual([7, 8, 9, 10]);
    expect(filesOf(node)).toEqual([7, 10]);
  });

  test('a snapshot after the last entry replaces the whole log', async () => {
    const { node } = await filled(5);
    const log = await open(node, at(20));
    expect([log.first, log.last, log.durable]).toEqual([21, at(20), 20]);
    await fill(node, log, 21);
    node.restart('power-loss');
    expect(commandsOf(await open(node, at(20)))).toEqual([21]);
  });

  test('a crash while a snapshot replaces the log leaves one that can be opened', async () => {
    const { node } = await filled(10);
    // Entry 5 of the snapshot is of another generation, so the log begins anew after it.
    const snapshot = { index: logIndex(5), generation: generation(2) };
    const { files, ...env } = node.env();
    let removals = 0;
    const remove = (name: string): Promise<void> =>
      removals++ < 2 ? files.remove(name) : Promise.reject(new Error('crashed'));
    const options = { ...logOptions, snapshot, openSegments, segmentBytesMax: 150 };
    const crashing = { ...env, files: { ...files, remove } };
    await expect(node.settle(openWriteAheadLog(crashing, options))).rejects.toThrow('crashed');
    node.restart('kill');
    const log = await open(node, snapshot);
    expect([log.first, log.last]).toEqual([6, snapshot]);
  });

  test('entries are cut over the boundary of segments', async () => {
    const { node, log } = await filled(10);
    await node.settle(log.cutFrom(logIndex(5)));
    expect(filesOf(node)).toEqual([1, 4]);
    await fill(node, log, 6);
    node.restart('power-loss');
    expect(commandsOf(await open(node))).toEqual([1, 2, 3, 4, 5, 6]);
  });

  test('damage at the end of a segment is damage, for another one follows', async () => {
    const { node } = await filled(10);
    node.folder.truncate('log-0000000004', node.folder.read('log-0000000004')!.length - 30);
    await expect(open(node)).rejects.toThrow('the log is damaged');
  });

  test('keeps an entry that it has recovered from the cache after a failed sync', async () => {
    const { node, log } = await filled(1);
    node.simulation.disk(node.id).fail({ of: 'sync', lasting: false }, seededRandom(1));
    await expect(fill(node, log, 2)).rejects.toThrow('EIO');
    node.restart('kill');
    expect(commandsOf(await open(node))).toEqual([1, 2]);
    node.simulation.losePower(node.id, 'all-lost');
    node.simulation.start(node.id);
    expect(commandsOf(await open(node))).toEqual([1, 2]);
    expect(filesOf(node)).toEqual([1]);
  });

  test('what a crash left of a new segment is removed', async () => {
    const { node } = await filled(9);
    node.folder.append('log-0000000010', Buffer.from('WAL1'));
    expect(commandsOf(await open(node))).toHaveLength(9);
    expect(filesOf(node)).toEqual([1, 4, 7]);
  });
});

describe('segments are contiguous', () => {
  const begun = (node: string, base: number, first: number, last: number) =>
    event(node, 'segment-begun', { base, first, last });

  test('holds when each begins after the one before it', () => {
    const trace = traceFrom(begun('n1', 1, 1, 0), begun('n2', 1, 1, 0), begun('n1', 8, 8, 7));
    expect(segmentsAreContiguous.check(trace).kind).toBe('held');
  });

  test.each([
    ['a gap', begun('n1', 8, 9, 7), 'begins with entry 9, and the one before it ends with 7'],
    ['another name', begun('n1', 7, 8, 7), 'is named 7, and begins with entry 8'],
  ])('%s is a violation', (_, wrong, why) => {
    expect(segmentsAreContiguous.check(traceFrom(begun('n1', 1, 1, 0), wrong)).summary).toContain(
      why,
    );
  });
});

test.each(['drop-entry-on-roll', 'off-by-one-base-index'] as const)(
  '%s loses entries between two segments',
  async (bug) => {
    const node = simulatedNode();
    const log = await open(node, beforeFirst, segmentedLogBugs[bug].part);
    await fill(node, log, 10);
    await expect(open(node)).rejects.toThrow('the log is damaged');
  },
);

test('no-directory-fsync loses a segment in a power failure, and not when its node is killed', async () => {
  const { part } = segmentedLogBugs['no-directory-fsync'];
  // A power failure may keep any number of the unsynced names.
  const fewestLeft = async (
    segments: OpenSegments,
    how: 'kill' | 'power-loss',
  ): Promise<number> => {
    const counts: number[] = [];
    for (let seed = 1; seed <= 5; seed++) {
      const node = simulatedNode(seed);
      await fill(node, await open(node, beforeFirst, segments), 10);
      node.restart(how);
      counts.push(commandsOf(await open(node)).length);
    }
    return Math.min(...counts);
  };
  expect(await fewestLeft(part, 'power-loss')).toBeLessThan(10);
  expect(await fewestLeft(part, 'kill')).toBe(10);
  expect(await fewestLeft(openSegments, 'power-loss')).toBe(10);
});
