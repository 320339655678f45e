import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import type { TrueTimeNs } from '../../../src/core/time.ts';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { fanOutKept, newsReachAll, roundsToAgree, versionsNeverGoBack } from './invariants.ts';

const started = (node: string): Untimed => event(node, 'started', { incarnation: 1 });
const known = (node: string, version: number, owner = 'n1'): Untimed =>
  event(node, 'entry-known', { owner: owner as NodeId, key: 'a', version });
const round = (node: string, digests = 1): Untimed =>
  event(node, 'gossip-round', { digests, fanOut: 2 });

describe('versions never go back', () => {
  test('holds where a restarted node gets to know the entries of others again', () => {
    const trace = traceFrom(known('n2', 3), started('n2'), known('n2', 1));
    expect(versionsNeverGoBack.check(trace).kind).toBe('held');
  });

  test('an older entry instead of a newer one is named with both', () => {
    const trace = traceFrom(known('n2', 3), known('n2', 1));
    expect(versionsNeverGoBack.check(trace)).toMatchObject({
      kind: 'violated',
      events: [{ version: 3 }, { version: 1 }],
    });
  });

  test('a node must not forget what it wrote itself, not even when it restarts', () => {
    const trace = traceFrom(known('n1', 3), started('n1'), known('n1', 1));
    expect(versionsNeverGoBack.check(trace).kind).toBe('violated');
  });
});

test('a node that sends its digest to more others than its fan-out is named', () => {
  expect(fanOutKept.check(traceFrom(round('n1', 2), round('n2', 2))).kind).toBe('held');
  expect(fanOutKept.check(traceFrom(round('n1', 2), round('n2', 3))).kind).toBe('violated');
  expect(fanOutKept.check(traceFrom()).kind).toBe('vacuous');
});

describe('news reach all', () => {
  const rounds = Array.from({ length: roundsToAgree(2) }, () => [round('n1'), round('n2')]).flat();
  const before = [started('n1'), started('n2'), known('n1', 3)];
  const healedNs = () => before.length as TrueTimeNs;

  test('holds where every node knows in time what any knew when faults were healed', () => {
    const trace = traceFrom(...before, known('n2', 3), ...rounds);
    expect(newsReachAll.check(trace, healedNs)).toMatchObject({ kind: 'held' });
  });

  test('a node that does not is named', () => {
    const trace = traceFrom(...before, ...rounds);
    expect(newsReachAll.check(trace, healedNs)).toMatchObject({
      kind: 'violated',
      events: [{ node: 'n1', version: 3 }, { node: 'n2' }],
      summary: expect.stringContaining('n2 did not know write 3 of n1'),
    });
  });

  test('reports nothing while the node that knows it has had no rounds', () => {
    const ofOthers = rounds.filter(({ node }) => node === 'n2');
    expect(newsReachAll.check(traceFrom(...before, ...ofOthers), healedNs).kind).toBe('held');
  });

  test('reports nothing for a run that ended before its faults', () => {
    expect(newsReachAll.check(traceFrom(...before, ...rounds)).kind).toBe('held');
  });
});
