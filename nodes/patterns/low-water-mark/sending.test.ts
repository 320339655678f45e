import { describe, expect, test } from 'vitest';
import { nodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { generation } from '../generation-clock/generation.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { snapshotSender } from './sending.ts';

const follower = nodeId(2);
const at = { index: logIndex(9), generation: generation(1) };

/**
 * A leader that has started to send a snapshot of three chunks, and the offset of each sent chunk.
 */
function sendingThreeChunks() {
  const { env, simulation } = simulatedNode();
  const sent: number[] = [];
  const sender = snapshotSender(env(), {
    snapshots: { newest: { at, state: 'x'.repeat(300_000) } },
    replyMsMax: 1000,
    send: (_, chunk) => sent.push(chunk.from) > 0,
  });
  sender.send(follower, 1);
  const received = (length: number): void =>
    sender.receive(follower, { kind: 'snapshot-received', at, received: length });
  return { sender, sent, received, simulation };
}

describe('a snapshot that is sent', () => {
  test('goes on from where the follower is, even if that is the beginning again', () => {
    const { sent, received } = sendingThreeChunks();
    received(131_072);
    received(0);
    expect(sent).toEqual([0, 131_072, 0]);
  });

  test('is not sent twice after a slow link made the leader repeat one chunk', async () => {
    const { sender, sent, received, simulation } = sendingThreeChunks();
    await simulation.run(1000);
    sender.send(follower, 1);
    received(131_072);
    received(131_072);
    received(262_144);
    received(262_144);
    expect(sent).toEqual([0, 0, 131_072, 262_144]);
  });
});
