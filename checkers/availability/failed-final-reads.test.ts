import { expect, test } from 'vitest';
import { at, check, client, phase } from './history.fixture.ts';

const before = [...client(0, 'write', 'ok'), ...client(0, 'read', 'ok'), ...phase('final-reads')];
const read = (node: string, key: number, error?: string) =>
  at(node, client(0, 'read', error === undefined ? 'ok' : 'fail', error)).map((entry) =>
    Object.assign(entry, { key }),
  );

test('a run whose final reads all failed until the bound is unknown', async () => {
  const result = await check(before, read('n1', 1, 'corrupt'), phase('final-reads-failed'));
  expect(result.verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
  expect(result.summary).toContain('no final read succeeded at any node (mostly: corrupt)');
});

test('a node that fails for one key is noted, and one that serves no reads is not', async () => {
  const leader = [...read('n1', 1), ...read('n1', 2)];
  const damaged = [...read('n2', 1), ...read('n2', 2, 'corrupt')];
  const { findings } = await check(before, leader, damaged, read('n3', 1, 'standby'));
  expect(findings.map(({ summary }) => summary)).toEqual([
    'at the end n2 failed to read 1 key that other nodes served (mostly: corrupt)',
  ]);
});
