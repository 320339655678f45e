import { expect, test } from 'vitest';
import { clusterSpec } from '../../test/support/cluster-spec.ts';
import { namedPeers } from '../../test/support/named-peers.ts';
import { StartError } from '../core/host/start-error.ts';
import { type NodeId, nodeIds } from '../core/model/ids.ts';
import { hostClock, nsPerMs, type TrueTimeNs } from '../core/time.ts';
import { Joins } from './joins.ts';

const nodes = nodeIds(2);
const [seed, joiner] = nodes as [NodeId, NodeId];
const spec = clusterSpec({ system: namedPeers, nodes, runFolder: '.' });
const failure = 'exit code 1';

function forming(): { joins: Joins; passTimeout: () => void } {
  let nowNs = 0;
  const joins = new Joins(spec, { ...hostClock, now: () => nowNs as TrueTimeNs });
  for (const node of nodes) joins.note(node, 'starting');
  return { joins, passTimeout: () => void (nowNs += spec.readyTimeoutMs * nsPerMs) };
}

test('a joiner is retried while its seed starts, and for the ready timeout after that', () => {
  const { joins, passTimeout } = forming();
  joins.requireRetry(joiner, failure, new Error('no leader'));
  passTimeout();
  expect(joins.mayRetry(joiner, failure)).toBe(true);
  joins.note(seed, 'ready');
  expect(joins.mayRetry(joiner, failure)).toBe(true);
  passTimeout();
  expect(() => joins.requireRetry(joiner, failure, new Error('locked'))).toThrow('no leader');
});

test('the first error ends the start once every member has exited', () => {
  const { joins } = forming();
  joins.requireRetry(seed, failure, new Error('unknown flag'));
  expect(() => joins.requireRetry(joiner, failure, new Error('refused'))).toThrow('unknown flag');
});

test('a seed that waits for a broken member does not hide its exit', () => {
  const { joins, passTimeout } = forming();
  joins.requireRetry(joiner, failure, new Error('unknown flag'));
  const late = new StartError({ kind: 'not-ready', node: seed }, 'late', { hint: 'see its log' });
  expect(joins.withExit(late)).toMatchObject({ hint: 'meanwhile, unknown flag; see its log' });
  for (let timeouts = 0; timeouts < 4; timeouts++) passTimeout();
  expect(joins.mayRetry(joiner, failure)).toBe(false);
});

test('a fatal signal and a port in use are not retried', () => {
  expect(forming().joins.mayRetry(joiner, 'SIGSEGV')).toBe(false);
  expect(forming().joins.mayRetry(joiner, failure, 'listen EADDRINUSE')).toBe(false);
});
