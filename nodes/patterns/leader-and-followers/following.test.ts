import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { generation, noGeneration } from '../generation-clock/generation.ts';
import { openGenerationClock } from '../generation-clock/generation-clock.ts';
import { reconcile } from '../high-water-mark/conflicting-suffix.ts';
import { highWaterMark } from '../high-water-mark/high-water-mark.ts';
import { logIndex, type LogEntry } from '../write-ahead-log/entry.ts';
import { logOptions } from '../write-ahead-log/log.fixture.ts';
import { snapshotInstaller } from '../low-water-mark/installing.ts';
import { openSnapshots } from '../low-water-mark/snapshots.ts';
import { openWriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import { committedLog } from '../high-water-mark/committed-log.ts';
import { following } from './following.ts';
import type { Append } from './messages.ts';

const entry = (index: number, of: number): LogEntry<string> => ({
  index: logIndex(index),
  generation: generation(of),
  command: `${of}.${index}`,
});

/**
 * A follower in generation 3 whose log has entries of these generations, and the entries it
 * applied.
 */
async function follower(generations: readonly number[]) {
  const node = simulatedNode();
  const env = node.env();
  const log = await node.settle(openWriteAheadLog<string>(env, logOptions));
  const clock = await node.settle(openGenerationClock(env, noGeneration));
  await node.settle(clock.enter(generation(3)));
  for (const of of generations) log.append(generation(of), `${of}.${log.last.index + 1}`);
  await node.settle(log.sync());
  const shown: string[] = [];
  const committed = committedLog(env, log, highWaterMark(2), ({ command }) => shown.push(command));
  const snapshots = await node.settle(openSnapshots(env));
  const state = {
    save: () => shown,
    load: (saved: unknown) => shown.push(`all of ${String(saved)}`),
  };
  const installer = snapshotInstaller(env, { log, committed, snapshots, state });
  const follow = following({ log, committed, generations: clock, reconcile, installer });
  const sync = async (): Promise<void> => {
    await node.settle(log.sync());
    follow.synced();
  };
  const take = (before: readonly [number, number], entries: LogEntry<string>[], mark: number) => {
    const message: Append<string> = {
      kind: 'append',
      number: 1,
      generation: generation(3),
      before: { index: logIndex(before[0]), generation: generation(before[1]) },
      entries,
      mark: logIndex(mark),
    };
    return node.settle(follow.receiveAppend(message));
  };
  const append = async (...of: Parameters<typeof take>) => {
    const answer = await take(...of);
    await sync();
    return answer;
  };
  const heartbeat = (mark: number): void =>
    follow.receiveHeartbeat({
      kind: 'heartbeat',
      generation: generation(3),
      mark: logIndex(mark),
      round: 1,
      isRegular: true,
    });
  const install = (index: number, of: number, from: number, text: string, isLast: boolean) =>
    node.settle(
      follow.receiveSnapshotChunk({
        kind: 'snapshot-chunk',
        number: 1,
        at: { index: logIndex(index), generation: generation(of) },
        from,
        text,
        isLast,
      }),
    );
  const forgetLeader = (): void => follow.forgetLeader();
  return { take, sync, append, install, heartbeat, log, shown, forgetLeader };
}

describe('a follower', () => {
  test('acknowledges entries when they are on disk', async () => {
    const { append, log } = await follower([]);
    const answer = await append([0, 0], [entry(1, 3), entry(2, 3)], 0);
    expect(answer).toMatchObject({ kind: 'appended', matched: 2 });
    expect(log.durable).toBe(2);
  });

  test('applies nothing that is not on its disk, and one sync is enough for several appends', async () => {
    const { take, sync, heartbeat, log, shown } = await follower([]);
    await take([0, 0], [entry(1, 3)], 0);
    await take([1, 3], [entry(2, 3)], 2);
    heartbeat(2);
    expect([log.durable, ...shown]).toEqual([0]);
    await sync();
    expect(shown).toEqual(['3.1', '3.2']);
  });

  test('reports where its log differs, and changes nothing', async () => {
    const { append, log } = await follower([1, 2]);
    const answer = await append([2, 1], [entry(3, 3)], 0);
    expect(answer).toMatchObject({ kind: 'mismatched', hint: { at: { index: 2, generation: 2 } } });
    expect(log.last.index).toBe(2);
  });

  test('applies entries up to the mark, once and in order', async () => {
    const { append, heartbeat, shown } = await follower([]);
    await append([0, 0], [entry(1, 3), entry(2, 3), entry(3, 3)], 1);
    expect(shown).toEqual(['3.1']);
    heartbeat(3);
    heartbeat(3);
    heartbeat(2);
    expect(shown).toEqual(['3.1', '3.2', '3.3']);
  });

  test('does not apply an older leader’s entry below the mark before its log is verified', async () => {
    const { append, heartbeat, shown } = await follower([1, 2, 2]);
    heartbeat(3);
    expect(shown).toEqual([]);
    await append([1, 1], [entry(2, 3), entry(3, 3)], 3);
    expect(shown).toEqual(['1.1', '3.2', '3.3']);
  });

  test('must verify its log again in a new generation', async () => {
    const { append, heartbeat, shown, forgetLeader } = await follower([]);
    await append([0, 0], [entry(1, 3), entry(2, 3)], 1);
    forgetLeader();
    heartbeat(2);
    expect(shown).toEqual(['3.1']);
  });

  test('an append without entries verifies what is before it', async () => {
    const { append, shown } = await follower([1, 2]);
    expect(await append([2, 2], [], 2)).toMatchObject({ kind: 'appended', matched: 2 });
    expect(shown).toEqual(['1.1', '2.2']);
  });

  test('an old append with fewer entries removes nothing', async () => {
    const { append, log } = await follower([]);
    await append([0, 0], [entry(1, 3), entry(2, 3)], 0);
    expect(await append([0, 0], [entry(1, 3)], 0)).toMatchObject({ kind: 'appended', matched: 1 });
    expect(log.last.index).toBe(2);
  });
});

describe('a follower that gets a snapshot', () => {
  test('puts it together, and has its state and a log that goes on after it', async () => {
    const { install, append, log, shown } = await follower([1, 1]);
    expect(await install(9, 2, 0, '"ni', false)).toMatchObject({ received: 3 });
    expect(await install(9, 2, 3, 'ne"', true)).toMatchObject({ kind: 'appended', matched: 9 });
    expect([log.first, log.last]).toMatchObject([10, { index: 9, generation: 2 }]);
    expect(await append([9, 2], [entry(10, 3)], 10)).toMatchObject({ matched: 10 });
    expect(shown).toEqual(['all of nine', '3.10']);
  });

  test('says where to go on when a part is missing', async () => {
    const { install, shown } = await follower([]);
    expect(await install(9, 2, 3, 'ne"', true)).toMatchObject({ received: 0 });
    expect(shown).toEqual([]);
  });

  test('keeps the entries after it that it has already', async () => {
    const { install, log } = await follower([1, 2, 2]);
    await install(2, 2, 0, '"two"', true);
    expect([log.first, log.last.index]).toEqual([1, 3]);
  });

  test('does not go back to one that is older than its state', async () => {
    const { install, append, shown } = await follower([]);
    await append([0, 0], [entry(1, 3), entry(2, 3)], 2);
    expect(await install(1, 3, 0, '"one"', true)).toMatchObject({ kind: 'appended', matched: 1 });
    expect(shown).toEqual(['3.1', '3.2']);
  });

  test('takes entries that begin before its snapshot as far as it needs them', async () => {
    const { install, append, log } = await follower([]);
    await install(4, 2, 0, '"four"', true);
    const answer = await append([2, 1], [entry(3, 1), entry(4, 2), entry(5, 3)], 5);
    expect(answer).toMatchObject({ kind: 'appended', matched: 5 });
    expect([log.first, log.last.index]).toEqual([5, 5]);
  });
});
