import { expect, test } from 'vitest';
import { traceOf } from '../../core/model/trace.ts';
import type { NodeLog } from '../../core/seams/checker.ts';
import { sinceLastFault } from './since-last-fault.ts';

/** n1 logs one line a second, and a client sees a violation at its node after 5 s. */
function storyAfter(touched: string, node = 'n1'): string[] {
  const lines = ['started', 'tick 1', 'tick 2', 'restored snapshot 7', 'tick 3', 'too late'];
  const log: NodeLog = {
    node: 'n1',
    file: 'stderr.log',
    lines,
    sizeAt: (timeNs) => lines.slice(0, timeNs / 1e9).join('\n').length + 1,
  };
  const header = { format: 'dsp-history', version: 1, originNs: 0, startedAt: '' } as const;
  const history = { header, entries: [], torn: false };
  const fault = {
    index: 0,
    family: 'pause',
    what: 'pause one',
    fromNs: 2e9,
    toNs: 3e9,
    touched: new Set([touched]),
  };
  const input = { history, trace: traceOf([]), nodes: [], logs: () => [log] };
  return sinceLastFault({ nodes: [node], toNs: 5e9 }, [fault], input);
}

test('quotes each message since the last fault of the node once, the rarest first', () => {
  const [fault, quote] = storyAfter('n1');
  expect(fault).toMatch(/^The last fault of n1 was pause one, started 3/);
  expect(quote).toBe('Since then n1 logged, rare lines first: restored snapshot 7 ⏎ tick 2');
  expect(storyAfter('n2→n1')).toHaveLength(2);
});

test('says nothing about a node without a fault, or without a log', () => {
  expect(storyAfter('n2')).toEqual([]);
  expect(storyAfter('n2', 'n2')).toEqual([]);
});
