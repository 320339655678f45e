import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { followerReads } from './follower-reads.ts';

function follower() {
  const { simulation, env } = simulatedNode();
  const reads = followerReads(env(), { expiryMs: 100, waitingMax: 1 });
  const answers: unknown[] = [];
  const read = (seen: number) =>
    reads.read(seen, { ready: (at) => answers.push(at), refused: () => answers.push('refused') });
  return { simulation, answers, read, applied: (index: number) => reads.applied(logIndex(index)) };
}

describe('a follower', () => {
  test('immediately serves a client that has seen no more than it has', () => {
    const { answers, read, applied } = follower();
    applied(5);
    read(5);
    expect(answers).toEqual([5]);
  });

  test('lets a client wait that has seen more, until it has applied that too', () => {
    const { answers, read, applied } = follower();
    applied(5);
    read(7);
    applied(6);
    expect(answers).toEqual([]);
    applied(7);
    applied(8);
    expect(answers).toEqual([7]);
  });

  test('refuses a read that would wait too long, or one too many', async () => {
    const { simulation, answers, read, applied } = follower();
    read(1);
    read(1);
    expect(answers).toEqual(['refused']);
    await simulation.run(100);
    expect(answers).toEqual(['refused', 'refused']);
    applied(1);
    expect(answers).toHaveLength(2);
  });
});
