import { describe, expect, test } from 'vitest';
import type { Entry, History, ProcessId } from '../../core/history/entry.ts';
import { bothWays } from '../../../nemeses/partition-shapes.ts';
import { linkName, type NodeId, nodeIds } from '../../core/model/ids.ts';
import { type CheckResult, invalid, valid } from '../../core/findings/verdict.ts';
import { withCircumstances } from './circumstances.ts';

const nodes = nodeIds(5);
const [n1, n2, n3, n4, n5] = nodes as [NodeId, NodeId, NodeId, NodeId, NodeId];

const historyOf = (
  ...entries: (readonly [ProcessId, Entry['type'], string, unknown])[]
): History => ({
  header: { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' },
  torn: false,
  entries: entries.map(([process, type, f, value], index): Entry => {
    const entry = { index, timeNs: index * 1000, process, type, f, value };
    return process === 8 && type === 'ok' ? Object.assign(entry, { node: n4 }) : entry;
  }),
});

const stale = (entry: number): CheckResult => ({
  checker: 'registers',
  verdict: invalid('safety'),
  summary: 'a stale read (as on 2 of 3 keys)',
  findings: [{ type: 'stale', kind: 'safety', summary: 'a stale read', entries: [entry] }],
});

const cutBetween = (left: readonly NodeId[], right: readonly NodeId[]) =>
  bothWays(left, right).map(linkName);

const during = (family: string, value: object, evidence: object) =>
  historyOf(
    [`nemesis:${family}`, 'invoke', 'start', value],
    [`nemesis:${family}`, 'ok', 'start', { evidence }],
    [8, 'invoke', 'read', null],
    [8, 'ok', 'read', 45],
    [`nemesis:${family}`, 'invoke', 'stop', null],
    [`nemesis:${family}`, 'ok', 'stop', null],
    [8, 'invoke', 'read', null],
    [8, 'ok', 'read', 45],
  );

describe('the headline of a violation says', () => {
  test('which nodes were partitioned from which', () => {
    const cut = cutBetween([n2, n4], [n1, n3, n5]);
    const history = during('partition', { shape: 'halves' }, { cut });
    expect(withCircumstances(stale(2), { history, nodes })).toMatchObject({
      summary: 'a stale read (at n4, during partition n1 n3 n5 | n2 n4) (as on 2 of 3 keys)',
      findings: [{ summary: 'a stale read (at n4, during partition n1 n3 n5 | n2 n4)' }],
    });
  });

  test('which other fault was active, or a cut that leaves all nodes connected', () => {
    const kill = during('kill', { target: 'minority' }, { after: { n1: 'dead' } });
    expect(withCircumstances(stale(2), { history: kill, nodes }).findings[0]!.summary).toBe(
      'a stale read (at n4, during kill of n1)',
    );
    const cut = [linkName({ from: n1, to: n2 })];
    const oneLink = during('partition', { shape: 'one-link' }, { cut });
    expect(withCircumstances(stale(2), { history: oneLink, nodes }).findings[0]!.summary).toBe(
      'a stale read (at n4, during partition of n1→n2)',
    );
  });

  test('the name of a partition if the nodes are not known', () => {
    const history = during('partition', { shape: 'halves' }, { cut: cutBetween([n1], [n2]) });
    expect(withCircumstances(stale(2), { history, nodes: [] }).findings[0]!.summary).toBe(
      'a stale read (at n4, during partition halves)',
    );
  });

  test('nothing of a fault that was over', () => {
    const history = during('kill', { target: 'minority' }, { after: { n1: 'dead' } });
    expect(withCircumstances(stale(6), { history, nodes }).findings[0]!.summary).toBe(
      'a stale read (at n4)',
    );
  });
});

test('leaves findings unchanged that are not violations seen by a client', () => {
  const history = during('kill', {}, {});
  for (const result of [stale(0), stale(99), { ...stale(2), verdict: valid, findings: [] }])
    expect(withCircumstances(result, { history, nodes })).toEqual(result);
});
