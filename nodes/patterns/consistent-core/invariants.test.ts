import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { mapIsReadOnce, moversHaveLeases, ownersServe } from './invariants.ts';

const started = (node: string): Untimed => event(node, 'started', { incarnation: 1 });

describe('a node that moves partitions', () => {
  const consulted = event('n4', 'lease-consulted', { lease: 'data/n4', token: 8 });
  const reassigned = event('n4', 'reassigned', { partition: '7', as: 'owner' });
  const revoked = (token: number) => event('n1', 'lease-revoked', { lease: 'data/n4', token });
  const judge = (...events: readonly Untimed[]) =>
    moversHaveLeases.check(traceFrom(started('n4'), ...events));

  test('may do so with a lease, and when it was paused after it had looked', () => {
    expect(judge(revoked(3), consulted, reassigned).kind).toBe('held');
    expect(judge(consulted, revoked(8), reassigned).kind).toBe('held');
  });

  test('may not do so while it waits for its next lease', () => {
    const waiting = event('n4', 'lease-consulted', { lease: 'data/n4.2', token: 0 });
    expect(judge(waiting, consulted, reassigned).kind).toBe('held');
    expect(judge(consulted, waiting, reassigned).kind).toBe('violated');
  });

  test('may not do so when its lease is over', () => {
    expect(judge(revoked(8), consulted, reassigned)).toMatchObject({
      kind: 'violated',
      summary: 'n4 took part in moving partition 7 after its lease was over',
    });
  });
});

describe('an owner', () => {
  const judge = (state: string) =>
    ownersServe.check(
      traceFrom(started('n4'), event('n4', 'own-key-refused', { key: 'a', partition: '7', state })),
    );

  test('may refuse work on what it gives away, and on nothing else', () => {
    expect(judge('sends it').kind).toBe('held');
    expect(judge('not giving')).toMatchObject({
      kind: 'violated',
      summary: 'n4 refused work on a, which it owned and was not giving away',
    });
  });
});

describe('the map', () => {
  const read = event('n4', 'map-read', { revision: 9 });
  const judge = (...events: readonly Untimed[]) => mapIsReadOnce.check(traceFrom(...events));

  test('may be read after each start, and when changes of it are gone', () => {
    const compacted = event('n4', 'changes-compacted', { revision: 9 });
    expect(judge(read, started('n4'), read, compacted, read).kind).toBe('held');
  });

  test('may not be read again by a node that only lost its connection', () => {
    expect(judge(read, read)).toMatchObject({ kind: 'violated' });
    expect(judge().kind).toBe('vacuous');
  });
});
