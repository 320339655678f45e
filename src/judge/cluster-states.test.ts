import { describe, expect, test } from 'vitest';
import { invalid, type Finding } from '../core/findings/verdict.ts';
import type { Entry } from '../core/history/entry.ts';
import { nodeIds } from '../core/model/ids.ts';
import { traceOf } from '../core/model/trace.ts';
import { nsPerMs } from '../core/time.ts';
import { withClusterStates } from './cluster-states.ts';

type Recorded = Pick<Entry, 'process' | 'type' | 'f' | 'value'> & { node?: string; key?: string };

const operation = (f: string, node: string, key: string): Recorded[] => [
  { process: 0, type: 'invoke', f, value: 1, key },
  { process: 0, type: 'ok', f, value: 1, key, node },
];
const writes = (nodes: string, key = 'x'): Recorded[] =>
  nodes.split(' ').flatMap((node) => operation('write', node, key));
const fault = (family: string, value: object): Recorded[] => [
  { process: `nemesis:${family}`, type: 'invoke', f: 'start', value },
  { process: `nemesis:${family}`, type: 'ok', f: 'start', value },
];
const kill = (node: string) => fault('kill', { evidence: { after: { [node]: 'dead' } } });
const partition = fault('partition', {
  evidence: { cut: ['n1→n2', 'n2→n1', 'n1→n3', 'n3→n1'] },
});

const oneWriter = writes('n1 n1 n1 n1 n1 n1 n1 n1 n1 n1');
const anyWriter = writes('n1 n2 n3 n1 n2 n3 n1 n2 n3 n1');

/** The state of a wrong read at `node` that follows the entries, in a step of a sweep. */
function stateOf(before: Recorded[], node: string, more: Partial<Finding> = { step: 'step' }) {
  const step = { process: 'phase', type: 'info', f: 'sweep-step', value: { id: 'step' } } as const;
  const entries = [step, ...before, ...operation('read', node, 'x')].map(
    (entry, index) => Object.assign({ index, timeNs: index * nsPerMs }, entry) as Entry,
  );
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, torn: false, entries };
  const read = { type: 'stale-read', kind: 'safety', summary: '' } as const;
  const findings = [{ ...read, entries: [entries.length - 2], ...more }];
  const result = { checker: 'set-full', verdict: invalid('safety'), summary: '', findings };
  const input = { history, nodes: nodeIds(3), trace: traceOf([]) };
  return withClusterStates(result, input).findings[0]!.clusterState;
}

describe('two writers', () => {
  const inTurn = writes('n1 n2 n1 n2 n1');

  test('are nodes that take turns, where only the leader acknowledges writes', () => {
    expect(stateOf([...oneWriter, ...kill('n3'), ...inTurn], 'n1')).toBe('two-writers');
    expect(stateOf([...anyWriter, ...kill('n3'), ...inTurn], 'n1')).toBeUndefined();
  });

  test('are not a failover with one late response', () => {
    expect(stateOf([...oneWriter, ...kill('n3'), ...writes('n2 n1 n2 n2')], 'n2')).toBeUndefined();
  });

  test('are both sides of a partition, if they serve the same key', () => {
    const cut = [...anyWriter, ...partition, ...writes('n1')];
    expect(stateOf([...cut, ...writes('n2')], 'n1')).toBe('two-writers');
    expect(stateOf([...cut, ...writes('n2', 'y')], 'n1')).toBeUndefined();
  });
});

test('a node has just started until it acknowledges a write', () => {
  expect(stateOf([...oneWriter, ...kill('n1')], 'n1')).toBe('just-started');
  expect(stateOf([...oneWriter, ...kill('n1'), ...writes('n1')], 'n1')).toBeUndefined();
});

test('a leader is new until it acknowledges a write', () => {
  expect(stateOf([...oneWriter, ...kill('n1')], 'n2')).toBe('new-leader');
  expect(stateOf([...oneWriter, ...partition], 'n2')).toBe('new-leader');
  expect(stateOf([...oneWriter, ...kill('n1'), ...writes('n2')], 'n2')).toBeUndefined();
  expect(stateOf([...oneWriter, ...kill('n3')], 'n2')).toBeUndefined();
});

test('a restart says nothing about a loss, or among random faults', () => {
  const restarted = [...oneWriter, ...kill('n1')];
  expect(stateOf(restarted, 'n1', { step: 'step', type: 'lost-element' })).toBeUndefined();
  expect(stateOf(restarted, 'n1', {})).toBeUndefined();
});
