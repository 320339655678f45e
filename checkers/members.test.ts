import { expect, test } from 'vitest';
import { nodeId, nodeIds } from '../src/core/model/ids.ts';
import { defaultBudget } from '../src/core/seams/checker.ts';
import type { RecordedEntry } from './check-history.ts';
import { inputOf } from './input.fixture.ts';
import { members } from './members.ts';

const final: RecordedEntry = { process: 'phase', type: 'info', f: 'final-reads', value: {} };
const exited: RecordedEntry = { process: 'phase', type: 'info', f: 'node-exited', value: {} };
const answer = (node: number, ...named: readonly string[]): RecordedEntry[] => [
  { process: node, type: 'invoke', f: 'read', value: null },
  { process: node, type: 'ok', f: 'read', value: named, node: nodeId(node) },
];

const check = (...entries: readonly RecordedEntry[]) =>
  members.check(inputOf(entries, nodeIds(2)), defaultBudget);

test('nodes that name all members in the end are right, whatever they returned before', async () => {
  const result = await check(...answer(1), final, ...answer(1, 'n1', 'n2'));
  expect(result).toMatchObject({ verdict: { verdict: 'valid' } });
});

test('a node that leaves one out is named, although all agree', async () => {
  const result = await check(final, ...answer(1, 'n1'), ...answer(2, 'n1'));
  expect(result).toMatchObject({
    verdict: { verdict: 'invalid', kind: 'liveness' },
    summary: 'at the end n1 did not list n2',
    findings: [{ entries: [1] }, { entries: [3] }],
  });
});

test('it is unknown if a node exited unexpectedly, or none was asked', async () => {
  for (const entries of [[exited, final, ...answer(1, 'n1')], [final]])
    expect(await check(...entries)).toMatchObject({ verdict: { verdict: 'unknown' } });
});

test('a node must list the nodes of its own role, and no others', async () => {
  const roles = [{ nodes: ['n1'] }, { nodes: ['n2'] }];
  const load: RecordedEntry = { process: 'phase', type: 'info', f: 'load', value: { roles } };
  expect((await check(load, final, ...answer(1, 'n1'))).verdict.verdict).toBe('valid');
  expect((await check(load, final, ...answer(1, 'n2'))).verdict.verdict).toBe('invalid');
});

test.each([
  ['read-unanswered', 'unknown'],
  ['not-leader', 'valid'],
])('a node whose final read ends in %s leaves the verdict %s', async (error, expected) => {
  const [invoke, completion] = answer(2);
  const failure = { ...completion!, type: 'fail', error } as const;
  const { verdict } = await check(final, ...answer(1, 'n1', 'n2'), invoke!, failure);
  expect(verdict.verdict).toBe(expected);
});
