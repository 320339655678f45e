import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../../src/core/model/ids.ts';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { leadershipBugs } from './bugs.ts';
import { leadership, type MakeLeadership } from './leadership.ts';

const [, n2, n3, n4, n5] = nodeIds(5) as [NodeId, NodeId, NodeId, NodeId, NodeId];

/** The leader of five, and the rounds of heartbeats that it sent. */
function leaderOfFive(make: MakeLeadership = leadership) {
  const { simulation, env } = simulatedNode();
  const rounds: number[] = [];
  const followers = [n2, n3, n4, n5];
  const sendHeartbeats = (round: number): void => void rounds.push(round);
  const led = make(env(), { followers, quorumSize: 3, sendHeartbeats });
  const confirmed: string[] = [];
  const ask = (name: string): void => led.confirm(() => confirmed.push(name));
  return { simulation, rounds, led, confirmed, ask };
}

describe('the confirmation of a leadership', () => {
  test('needs a quorum’s replies to a round that began after the read', () => {
    const { led, ask, confirmed, rounds } = leaderOfFive();
    ask('read');
    expect(rounds).toEqual([1]);
    led.receive(n2, 1);
    expect(confirmed).toEqual([]);
    led.receive(n3, 1);
    expect(confirmed).toEqual(['read']);
  });

  test('does not accept replies to a round that began before the read', () => {
    const { led, ask, confirmed } = leaderOfFive();
    led.beginRound();
    ask('read');
    led.receive(n2, 1);
    led.receive(n3, 1);
    expect(confirmed).toEqual([]);
    led.receive(n2, 2);
    led.receive(n3, 2);
    expect(confirmed).toEqual(['read']);
  });

  test('does not count one follower twice', () => {
    const { led, ask, confirmed } = leaderOfFive();
    ask('read');
    for (let n = 0; n < 5; n++) led.receive(n2, 1);
    expect(confirmed).toEqual([]);
  });

  test('accepts replies to a later round, because earlier ones may be lost', () => {
    const { led, ask, confirmed } = leaderOfFive();
    ask('read');
    led.beginRound();
    led.receive(n2, 2);
    led.receive(n3, 2);
    expect(confirmed).toEqual(['read']);
  });

  test('reads that arrive during a round share the next one', () => {
    const { led, ask, confirmed, rounds } = leaderOfFive();
    ask('first');
    for (const name of ['second', 'third']) ask(name);
    expect(rounds).toEqual([1]);
    led.receive(n2, 1);
    led.receive(n3, 1);
    expect(confirmed).toEqual(['first']);
    expect(rounds).toEqual([1, 2]);
    led.receive(n4, 2);
    led.receive(n5, 2);
    expect(confirmed).toEqual(['first', 'second', 'third']);
  });

  test('a single node is its own quorum', () => {
    const { env } = simulatedNode();
    const led = leadership(env(), { followers: [], quorumSize: 1, sendHeartbeats: () => {} });
    let confirmed = false;
    led.confirm(() => (confirmed = true));
    expect(confirmed).toBe(true);
    expect(led.isFollowed(0)).toBe(true);
  });
});

describe('a leader is followed', () => {
  test('as long as a quorum has replied within the timeout', async () => {
    const { led, simulation } = leaderOfFive();
    await simulation.run(500);
    led.receive(n2, 1);
    led.receive(n3, 1);
    await simulation.run(500);
    expect(led.isFollowed(600)).toBe(true);
    await simulation.run(200);
    expect(led.isFollowed(600)).toBe(false);
  });

  test('not by one follower alone', async () => {
    const { led, simulation } = leaderOfFive();
    await simulation.run(700);
    led.receive(n2, 1);
    expect(led.isFollowed(600)).toBe(false);
  });
});

describe('stale-leader-reads', () => {
  test('confirms without any reply, and never steps down', async () => {
    const { led, ask, confirmed, simulation } = leaderOfFive(
      leadershipBugs['stale-leader-reads'].part,
    );
    ask('read');
    expect(confirmed).toEqual(['read']);
    await simulation.run(60_000);
    expect(led.isFollowed(600)).toBe(true);
  });
});
