import { describe, expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { generation } from '../generation-clock/generation.ts';
import { requestPipeline } from '../request-pipeline/request-pipeline.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { logOptions } from '../write-ahead-log/log.fixture.ts';
import { openWriteAheadLog } from '../write-ahead-log/write-ahead-log.ts';
import { replication } from './replication.ts';

const n2 = nodeId(2);
const g1 = generation(1);
const index = logIndex;

interface Settings {
  /** Entries in the log when the leader is elected. */
  readonly entriesBefore?: number;
  readonly inFlightMax?: number;
}

/** A leader of two, and the appends it sent to its follower: number, previous entry, entries. */
async function leaderOfTwo({ entriesBefore = 0, inFlightMax = 1 }: Settings = {}) {
  const node = simulatedNode();
  const env = node.env();
  const log = await node.settle(openWriteAheadLog<string>(env, logOptions));
  const append = (count: number): void => {
    for (let n = 0; n < count; n++) log.append(g1, 'x');
  };
  append(entriesBefore);
  const sent: [number: number, before: number, ...entries: number[]][] = [];
  const taken = { yes: true };
  const led = replication<string>({
    log,
    followers: [n2],
    batch: { entriesMax: 3, bytesMax: 1_000_000 },
    pipelineTo: (peer) => requestPipeline(env, { peer, inFlightMax, replyMsMax: 500 }),
    send: (_, number, before, entries) => {
      if (taken.yes) sent.push([number, before.index, ...entries.map((entry) => entry.index)]);
      return taken.yes;
    },
  });
  const matched = (number: number, upTo: number): void =>
    led.receive(n2, { kind: 'appended', generation: g1, number, matched: index(upTo) });
  /** The follower has only the first entry. */
  const mismatched = (number: number): void => {
    const hint = { at: { index: index(1), generation: g1 }, firstOfGeneration: index(1) };
    led.receive(n2, { kind: 'mismatched', generation: g1, number, hint });
  };
  return { led, sent, append, taken, matched, mismatched, simulation: node.simulation };
}

/**
 * A leader whose follower has replied to the first append, so that more than one can be in flight.
 */
async function alignedLeader() {
  const leader = await leaderOfTwo({ inFlightMax: 2 });
  leader.append(1);
  leader.led.replicate();
  leader.matched(1, 1);
  leader.sent.length = 0;
  return leader;
}

describe('replication', () => {
  test('new entries go with the next append while the pipeline is full', async () => {
    const { led, sent, append, matched } = await leaderOfTwo();
    append(1);
    led.replicate();
    append(2);
    led.replicate();
    expect(sent).toEqual([[1, 0, 1]]);
    matched(1, 1);
    expect(sent).toEqual([
      [1, 0, 1],
      [2, 1, 2, 3],
    ]);
  });

  test('an append stays below its limit', async () => {
    const { led, sent, append, matched } = await leaderOfTwo();
    append(5);
    led.replicate();
    matched(1, 3);
    expect(sent).toEqual([
      [1, 0, 1, 2, 3],
      [2, 3, 4, 5],
    ]);
  });

  test('appends follow each other without replies, up to the limit', async () => {
    const { led, sent, append, matched } = await alignedLeader();
    for (let n = 0; n < 3; n++) {
      append(1);
      led.replicate();
    }
    expect(sent).toEqual([
      [2, 1, 2],
      [3, 2, 3],
    ]);
    matched(2, 2);
    expect(sent.at(-1)).toEqual([4, 3, 4]);
  });

  test('until the first reply, an append is sent alone', async () => {
    const { led, sent, append } = await leaderOfTwo({ inFlightMax: 2 });
    append(1);
    led.replicate();
    append(1);
    led.replicate();
    expect(sent).toEqual([[1, 0, 1]]);
  });

  test('it begins behind the leader’s last entry, and goes back after a mismatch', async () => {
    const { led, sent, append, mismatched } = await leaderOfTwo({ entriesBefore: 4 });
    append(1);
    led.replicate();
    mismatched(1);
    expect(sent).toEqual([
      [1, 4, 5],
      [2, 1, 2, 3, 4],
    ]);
  });

  test('it goes back once for all appends that were in flight', async () => {
    const { led, sent, append, mismatched } = await alignedLeader();
    append(1);
    led.replicate();
    append(1);
    led.replicate();
    mismatched(2);
    mismatched(3);
    expect(sent.slice(2)).toEqual([[4, 1, 2, 3]]);
  });

  test('entries that a follower acknowledged and lost are no longer counted', async () => {
    const { led, append, matched, mismatched } = await leaderOfTwo();
    append(3);
    led.replicate();
    matched(1, 3);
    append(1);
    led.replicate();
    expect(led.durable()).toEqual([3]);
    mismatched(2);
    expect(led.durable()).toEqual([1]);
  });

  test('a follower that does not reply is asked again, without entries', async () => {
    const { led, sent, append, simulation } = await leaderOfTwo();
    append(1);
    led.replicate();
    await simulation.run(490);
    expect(sent).toEqual([[1, 0, 1]]);
    await simulation.run(20);
    expect(sent).toEqual([
      [1, 0, 1],
      [1, 0],
    ]);
  });

  test('entries that a follower has dropped are sent again', async () => {
    const { led, sent, append, matched } = await leaderOfTwo();
    append(1);
    led.replicate();
    matched(1, 0);
    expect(sent).toEqual([
      [1, 0, 1],
      [2, 0, 1],
    ]);
  });

  test('an append that the channel refuses is tried again', async () => {
    const { led, sent, append, taken } = await leaderOfTwo();
    append(1);
    taken.yes = false;
    led.replicate();
    taken.yes = true;
    led.replicate();
    expect(sent).toEqual([[1, 0, 1]]);
  });

  test('after a lost stream it continues from the last acknowledged entry', async () => {
    const { led, sent, append } = await leaderOfTwo();
    append(2);
    led.replicate();
    led.lost(n2);
    expect(sent).toEqual([
      [1, 0, 1, 2],
      [2, 0, 1, 2],
    ]);
  });

  test('a leader whose term has ended sends no more appends', async () => {
    const { led, sent, append, simulation } = await leaderOfTwo();
    append(1);
    led.replicate();
    led.end();
    await simulation.run(2000);
    expect(sent).toEqual([[1, 0, 1]]);
  });

  test('a reply from a node that is not a follower is ignored', async () => {
    const { led } = await leaderOfTwo();
    const answer = { kind: 'appended', generation: g1, number: 1, matched: index(3) } as const;
    led.receive(nodeId(9), answer);
    expect(led.durable()).toEqual([0]);
  });
});
