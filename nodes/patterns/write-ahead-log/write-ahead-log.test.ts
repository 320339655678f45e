import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import {
  simulatedNode,
  type SimulatedNode,
} from '../../../src/simulator/simulated-node.fixture.ts';
import { generation } from '../generation-clock/generation.ts';
import { segmentName } from '../segmented-log/segment.ts';
import { writeAheadLogBugs } from './bugs.ts';
import { logIndex } from './entry.ts';
import { LogDamaged } from './log-damaged.ts';
import { logOptions } from './log.fixture.ts';
import { headerBytes } from './record.ts';
import {
  openWriteAheadLog,
  type LogOptions,
  type OpenLog,
  type WriteAheadLog,
} from './write-ahead-log.ts';

const file = segmentName(logIndex(1));
const g1 = generation(1);

const open = (
  node: SimulatedNode,
  how: OpenLog = openWriteAheadLog,
  options: LogOptions = logOptions,
): Promise<WriteAheadLog<string>> => node.settle(how<string>(node.env(), options));

const commandsOf = (log: WriteAheadLog<string>): string[] =>
  log
    .entriesFrom(logIndex(1), { entriesMax: 1000, bytesMax: 1_000_000 })
    .map(({ command }) => command);

describe('write-ahead log', () => {
  test('synced entries survive a power failure', async () => {
    const node = simulatedNode();
    const log = await open(node);
    log.append(g1, 'a');
    log.append(g1, 'b');
    await node.settle(log.sync());
    expect(log.durable).toBe(2);
    node.restart('power-loss');
    expect(commandsOf(await open(node))).toEqual(['a', 'b']);
  });

  test('entries that are not synced are not called durable, and may be lost', async () => {
    const node = simulatedNode();
    const log = await open(node);
    log.append(g1, 'a');
    expect(log.durable).toBe(0);
    expect(log.last.index).toBe(1);
    node.restart('power-loss');
    expect(commandsOf(await open(node))).toEqual([]);
  });

  test('one sync makes all appended entries durable', async () => {
    const node = simulatedNode();
    const log = await open(node);
    let syncs = 0;
    const env = node.env();
    const counted = {
      ...env,
      files: {
        ...env.files,
        syncFile: (name: string) => {
          syncs++;
          return env.files.syncFile(name);
        },
      },
    };
    const again = await node.settle(openWriteAheadLog<string>(counted, logOptions));
    syncs = 0;
    for (let n = 0; n < 100; n++) again.append(g1, `${n}`);
    await node.settle(again.sync());
    expect(syncs).toBe(1);
    expect(log.durable).toBe(0);
  });

  test('entries that were cut stay cut, and other entries replace them', async () => {
    const node = simulatedNode();
    const log = await open(node);
    for (const command of ['a', 'b', 'c']) log.append(g1, command);
    await node.settle(log.sync());
    await node.settle(log.cutFrom(logIndex(2)));
    log.append(generation(2), 'B');
    await node.settle(log.sync());
    node.restart('power-loss');
    const again = await open(node);
    expect(commandsOf(again)).toEqual(['a', 'B']);
    expect(again.last).toMatchObject({ index: 2, generation: 2 });
  });

  test('a slice stays below its limits, but has at least one entry', async () => {
    const log = await open(simulatedNode());
    for (let n = 0; n < 10; n++) log.append(g1, 'x'.repeat(100));
    const slice = (entriesMax: number, bytesMax: number) =>
      log.entriesFrom(logIndex(3), { entriesMax, bytesMax }).map(({ index }) => index);
    expect(slice(4, 1e6)).toEqual([3, 4, 5, 6]);
    expect(slice(100, 300)).toEqual([3, 4]);
    expect(slice(100, 1)).toEqual([3]);
    expect(log.entriesFrom(logIndex(11), { entriesMax: 1, bytesMax: 1 })).toEqual([]);
  });

  test('a slice of replayed entries stays below its limit of bytes too', async () => {
    const node = simulatedNode();
    const log = await open(node);
    for (let n = 0; n < 10; n++) log.append(g1, 'x'.repeat(100));
    await node.settle(log.sync());
    const again = await open(node);
    expect(again.entriesFrom(logIndex(3), { entriesMax: 100, bytesMax: 300 })).toHaveLength(2);
  });

  test('damage before the last write keeps the log from opening', async () => {
    const node = simulatedNode();
    const log = await open(node);
    for (const command of ['a', 'b', 'c']) {
      log.append(g1, command);
      await node.settle(log.sync());
    }
    node.folder.file(file).flipBit(8 * 30);
    await expect(open(node)).rejects.toThrow(LogDamaged);
  });

  /** The outcome for one synced write after a power failure and a flipped bit. */
  const afterBoth = async (bit: number, options: LogOptions): Promise<unknown> => {
    const node = simulatedNode();
    const log = await open(node, openWriteAheadLog, options);
    log.append(g1, 'a');
    await node.settle(log.sync());
    node.restart('power-loss');
    node.folder.file(file).flipBit(bit);
    return open(node, openWriteAheadLog, options).then(commandsOf, (error: unknown) => error);
  };
  const markBits = 8 * headerBytes;

  test('a file whose beginning is damaged is no remnant of a crash, if an entry follows', async () => {
    for (let bit = 0; bit < markBits; bit += 3)
      expect(await afterBoth(bit, logOptions)).toBeInstanceOf(LogDamaged);
  });

  test('the only copy of an entry is never taken for a torn write', async () => {
    const bits = 8 * (3 * headerBytes + JSON.stringify('a').length);
    for (let bit = 0; bit < bits; bit += 3) {
      const found = await afterBoth(bit, { ...logOptions, isOnlyCopy: true });
      if (!(found instanceof LogDamaged)) expect(found).toEqual(['a']);
    }
  });

  test('a torn write is cut from the file too, so that it cannot come back', async () => {
    const node = simulatedNode();
    const log = await open(node);
    log.append(g1, 'a');
    await node.settle(log.sync());
    node.folder.append(file, Buffer.from('WAL1 rubbish'));
    const again = await open(node);
    again.append(g1, 'b');
    await node.settle(again.sync());
    expect(commandsOf(await open(node))).toEqual(['a', 'b']);
  });
});

type Step = 'append' | 'sync' | 'cut' | 'power-loss' | 'kill';
const steps = fc.array(
  fc.constantFrom<Step>('append', 'append', 'append', 'sync', 'sync', 'cut', 'power-loss', 'kill'),
  { maxLength: 40 },
);

/**
 * Runs the steps on a fresh disk; returns whether after every restart the log had at least the
 * entries that were durable.
 */
async function keepsItsPromise(
  taken: readonly Step[],
  how: OpenLog,
  options = logOptions,
): Promise<boolean> {
  const node = simulatedNode(taken.join());
  let log = await open(node, how, options);
  let promised: string[] = [];
  let appended: string[] = [];
  for (const [n, step] of taken.entries()) {
    if (step === 'append') {
      log.append(g1, `${n}`);
      appended.push(`${n}`);
    } else if (step === 'sync') {
      await node.settle(log.sync());
      promised = appended.slice(0, log.durable);
    } else if (step === 'cut' && appended.length > 0) {
      const from = Math.ceil(appended.length / 2);
      await node.settle(log.cutFrom(logIndex(from)));
      appended = appended.slice(0, from - 1);
      promised = appended.slice(0, log.durable);
    } else if (step === 'kill' || step === 'power-loss') {
      node.restart(step);
      log = await open(node, how, options);
      const found = commandsOf(log);
      const isPrefix = found.every((command, at) => command === appended[at]);
      if (!isPrefix || found.length < promised.length) return false;
      promised = [...found];
      appended = found;
    }
  }
  return true;
}

describe('whatever happens to the node', () => {
  test.prop([steps], { numRuns: 200 })(
    'the log keeps every entry that it called durable',
    async (taken) => {
      expect(await keepsItsPromise(taken, openWriteAheadLog)).toBe(true);
    },
  );

  test.prop([steps], { numRuns: 200 })('so does one of many small segments', async (taken) => {
    const options = { ...logOptions, segmentBytesMax: 100 };
    expect(await keepsItsPromise(taken, openWriteAheadLog, options)).toBe(true);
  });

  test('one that acknowledges before the sync does not', async () => {
    const { part } = writeAheadLogBugs['ack-before-fsync'];
    const taken: Step[] = [];
    const kept: boolean[] = [];
    // A power failure may happen to spare the unsynced entries.
    for (let entries = 1; entries <= 5; entries++) {
      taken.push('append', 'sync');
      kept.push(await keepsItsPromise([...taken, 'power-loss'], part));
    }
    expect(kept).toContain(false);
  });

  test('which shows only in a power failure', async () => {
    const { part } = writeAheadLogBugs['ack-before-fsync'];
    expect(await keepsItsPromise(['append', 'sync', 'append', 'kill', 'sync'], part)).toBe(true);
  });
});
