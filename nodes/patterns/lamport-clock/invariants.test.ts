import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { timesFollowCauses } from './invariants.ts';
import { openLamportClock } from './lamport-clock.ts';
import { tracedClock } from './traced-clock.ts';

const given = (node: string, time: number, received = 0): Untimed =>
  event(node, 'time-given', { time, received });

const judge = (...events: readonly Untimed[]) => timesFollowCauses.check(traceFrom(...events));

describe('times follow causes', () => {
  test('holds for nodes that each go on from what they gave and received', () => {
    const events = [given('n1', 1), given('n2', 1), given('n1', 2, 1), given('n2', 8, 7)];
    expect(judge(...events)).toMatchObject({
      kind: 'held',
      summary: '4 events, each later than its causes',
    });
  });

  test('a node that goes back, or gives a time twice, is named', () => {
    expect(judge(given('n1', 50), given('n1', 1)).summary).toBe(
      'n1 gave an event time 1, after it had given 50',
    );
    expect(judge(given('n1', 50), given('n1', 50)).kind).toBe('violated');
    expect(judge(given('n1', 50), given('n2', 50)).kind).toBe('held');
  });

  test('a node that passes over what it received is named', () => {
    expect(judge(given('n1', 8, 50)).summary).toBe(
      'n1 gave an event time 8, after a message of time 50 had arrived',
    );
  });

  test('without any event nothing is claimed', () => {
    expect(judge().kind).toBe('vacuous');
  });
});

test('a clock is traced with what had arrived before each event', async () => {
  const node = simulatedNode();
  const clock = tracedClock(node.env(), await node.settle(openLamportClock(node.env())));
  clock.tick();
  await node.settle(clock.receive(50));
  clock.tick();
  expect(node.simulation.trace).toMatchObject([
    { event: 'time-given', time: 1, received: 0 },
    { event: 'time-given', time: 51, received: 50 },
  ]);
});
