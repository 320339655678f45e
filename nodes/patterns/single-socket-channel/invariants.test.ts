import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { appendsArriveInOrder, oneConnectionToEachPeer } from './invariants.ts';
import { tracedOrder } from './traced-channel.ts';

const peer = 'n2' as NodeId;
const started = (node: string): Untimed => event(node, 'started', { incarnation: 1 });
const connected = event('n1', 'peer-connected', { peer });
const disconnected = event('n1', 'peer-disconnected', { peer });
const received = (append: number, previous: number): Untimed =>
  event('n1', 'append-received', { peer, generation: 1, append, previous });

describe('one connection to each peer', () => {
  const judge = (...events: readonly Untimed[]) =>
    oneConnectionToEachPeer.check(traceFrom(...events)).kind;

  test('holds over reconnects and restarts', () => {
    expect(judge(connected, disconnected, connected, started('n1'), connected)).toBe('held');
  });

  test('is violated by a second connection while the first is open', () => {
    expect(judge(connected, started('n2'), connected)).toBe('violated');
  });

  test('is vacuous without connections, but not for a single node', () => {
    expect(judge(started('n1'), started('n2'))).toBe('vacuous');
    expect(judge(started('n1'))).toBe('held');
  });
});

describe('appends arrive in order', () => {
  const judge = (...events: readonly Untimed[]) =>
    appendsArriveInOrder.check(traceFrom(...events)).kind;

  test('holds for the first append of a stream and those that follow', () => {
    expect(judge(received(4, 0), received(5, 4))).toBe('held');
  });

  test.each([
    ['a gap', 6, 4],
    ['a repeat', 4, 4],
    ['a swap', 3, 4],
  ])('is violated by %s', (_, append, previous) => {
    expect(judge(received(append, previous))).toBe('violated');
  });

  /** The verdict on a node that receives append 1 and then 3, and possibly something in between. */
  const judgeGap = (between: 'nothing' | 'a snapshot') => {
    const events: Untimed[] = [];
    const order = tracedOrder({
      trace: (name, fields) => void events.push(event('n1', name, fields)),
    });
    order.receive(peer, { generation: 1, number: 1 });
    if (between === 'a snapshot') order.interrupted(peer);
    order.receive(peer, { generation: 1, number: 3 });
    return judge(...events);
  };

  test('holds where a snapshot came instead of an append', () => {
    expect(judgeGap('a snapshot')).toBe('held');
    expect(judgeGap('nothing')).toBe('violated');
  });
});
