import { expect, test } from 'vitest';
import { type Entry, nemesisProcess } from '../../core/history/entry.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { ClientPlacement } from './placement.ts';

const nodes = ['n1', 'n2', 'n3'] as NodeId[];

/** Threads that have all found the leader n1, and then the start of a fault. */
function underFault(family: string, threads: number, mayMove = true) {
  const dividing = new Set([nemesisProcess('partition')]);
  const placement = new ClientPlacement({ nodes, threads, mayMove, dividing });
  const all = Array.from({ length: threads }, (_, thread) => thread);
  for (const thread of all) while (placement.nodeOf(thread) !== 'n1') placement.refused(thread);
  const note = (entry: Partial<Entry>): void => placement.note(entry as Entry);
  note({ process: nemesisProcess(family), type: 'invoke', f: 'start' });
  return {
    placement,
    note,
    nodesInUse: () => all.map((thread) => placement.nodeOf(thread)).join(' '),
  };
}

const timeout = { type: 'info', f: 'write', error: 'timeout' } as const;

test('a partition puts two threads at each node, as new processes', () => {
  const { placement, nodesInUse } = underFault('partition', 9);
  expect(nodesInUse()).toBe('n1 n2 n3 n1 n1 n1 n1 n2 n3');
  expect([0, 1, 1].map((thread) => placement.takeMove(thread))).toEqual([false, true, false]);
});

test('they stay despite refusals and timeouts, until the fault ends', () => {
  const { placement, note, nodesInUse } = underFault('partition', 6);
  note({ process: 0, ...timeout });
  placement.refused(1);
  expect(nodesInUse()).toBe('n1 n2 n3 n1 n2 n3');
  note({ process: nemesisProcess('partition'), type: 'ok', f: 'stop' });
  placement.refused(1);
  expect(placement.nodeOf(1)).toBe('n3');
});

test('one leaves if no write succeeds anywhere', () => {
  const { placement, note } = underFault('partition', 6);
  for (let count = 0; count < 50; count++) {
    placement.refused(1);
    note({ process: 0, type: 'ok', f: 'write', node: nodes[0]! });
  }
  expect([placement.nodeOf(1), placement.presumedLeader()]).toEqual(['n2', 'n1']);
  for (let count = 0; count < 21; count++) placement.refused(1);
  expect(placement.nodeOf(1)).toBe('n3');
});

test('a session with state moves only once it has failed', () => {
  const { note, nodesInUse } = underFault('partition', 6, false);
  note({ process: 2, ...timeout });
  expect(nodesInUse()).toBe('n1 n1 n3 n1 n1 n1');
});

test('writers leave a dead leader, and its own reader stays', () => {
  const { note, nodesInUse } = underFault('kill', 6);
  note({ process: 0, ...timeout });
  note({ process: 3, ...timeout, f: 'read' });
  expect(nodesInUse()).toBe('n2 n1 n1 n1 n1 n1');
});

test('where no node refuses clients, none moves', () => {
  const { placement, note, nodesInUse } = underFault('kill', 1);
  note({ process: 0, ...timeout });
  expect([nodesInUse(), placement.presumedLeader()]).toEqual(['n1', undefined]);
});
