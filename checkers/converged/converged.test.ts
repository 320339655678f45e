import { describe, expect, test } from 'vitest';
import { nodeIds } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import type { RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { convergedFrom } from './converged.ts';

const call = (f: string, node: number, value: unknown, key = 0): RecordedEntry[] => [
  { process: node, type: 'invoke', f, key, value: f === 'read' ? null : value },
  { process: node, type: 'ok', f, key, value, node: nodeIds(9)[node - 1]! },
];
const read = (node: number, value: unknown, key?: number) => call('read', node, value, key);
const write = (node: number, value: unknown, key?: number) => call('write', node, value, key);
const mark = (f: string, value: object = {}): RecordedEntry[] => [
  { process: 'phase', type: 'info', f, value },
];

/** Entries are a second apart. */
const check = async (
  entries: readonly (readonly RecordedEntry[])[],
  options = {},
  nodes = 3,
): Promise<CheckResult> => {
  const placed = entries
    .flat()
    .map((entry, index) => Object.assign({}, entry, { timeNs: index * nsPerSecond }));
  return convergedFrom(options).check(inputOf(placed, nodeIds(nodes)), defaultBudget);
};

const final = mark('final-reads', { agreeWithinSeconds: 10 });
/** Two rounds of reads, in which each node returns the same result twice. */
const rounds = (...values: readonly unknown[]) =>
  [0, 1].flatMap(() => values.map((value, at) => read(at + 1, value)));

describe('nodes that agree at the end', () => {
  test('have converged, whatever they returned before', async () => {
    const load = [write(1, 5), read(2, 4), write(3, 6), read(1, 5)];
    expect(await check([...load, final, ...rounds(6, 6, 6)])).toMatchObject({
      verdict: { verdict: 'valid' },
      summary: 'at the end all 3 nodes returned the same results for 1 object',
    });
  });

  test('have converged where the last write became visible between two rounds', async () => {
    expect(await check([final, ...rounds(5, 5, 6), ...rounds(6, 6, 6)])).toMatchObject({
      verdict: { verdict: 'valid' },
    });
  });
});

describe('nodes that disagree at the end', () => {
  test('have not converged, and the results are listed by node', async () => {
    const entries = [final, ...rounds(5, 6, 6)];
    expect(await check(entries)).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'liveness' },
      summary: 'key 0: at the end n1 returns 5, n2 and n3 return 6',
      findings: [{ type: 'not-converged', entries: [7, 9, 11] }],
    });
  });

  test('may still be changing: a write between two reads explains them', async () => {
    const late = [final, ...rounds(5, 5, 5), read(1, 5), read(2, 6), read(3, 6)];
    const { verdict, summary } = await check(late);
    expect(verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(summary).toContain('may still be changing');
  });

  test('had too little time where the run was cut short', async () => {
    const long = mark('final-reads', { agreeWithinSeconds: 100 });
    expect(await check([long, ...rounds(5, 6, 6)])).toMatchObject({
      verdict: { verdict: 'unknown', reason: 'undecided' },
    });
  });
});

describe('lists with the same elements in another order', () => {
  const entries = [final, ...rounds([1, 2], [2, 1], [1, 2])];

  test('are undecided until an option says whether order matters', async () => {
    const { verdict, summary } = await check(entries);
    expect(verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(summary).toContain('anyOrder');
    expect(await check(entries, { anyOrder: true })).toMatchObject({
      verdict: { verdict: 'valid' },
    });
    expect(await check(entries, { anyOrder: false })).toMatchObject({
      verdict: { verdict: 'invalid' },
    });
  });

  test('are not the same where an element is missing', async () => {
    const missing = [final, ...rounds([1, 2], [2], [1, 2])];
    expect(await check(missing, { anyOrder: true })).toMatchObject({
      verdict: { verdict: 'invalid' },
    });
  });
});

describe('nothing is claimed of nodes that did not respond', () => {
  test('where one node served all reads', async () => {
    const { verdict, summary } = await check([final, read(2, 5), read(2, 5)]);
    expect(verdict).toEqual({ verdict: 'unknown', reason: 'vacuous' });
    expect(summary).toBe('only n2 responded to the final reads, so there is nothing to compare');
  });

  test('which does not weigh on the run, unless another node was silent', async () => {
    const refused = (error: string): RecordedEntry[] => [
      { process: 1, type: 'invoke', f: 'read', key: 0, value: null },
      { process: 1, type: 'fail', f: 'read', key: 0, value: null, error },
    ];
    const reads = [final, read(2, 5), read(2, 5)];
    expect(await check(reads)).toMatchObject({ notApplicable: true });
    expect(await check([...reads, refused('not-leader')])).toMatchObject({ notApplicable: true });
    expect(await check([...reads, refused('not-connected')])).not.toHaveProperty('notApplicable');
  });

  test('where one node is missing that serves no clients, nothing is missing', async () => {
    const without = mark('final-reads', { agreeWithinSeconds: 10, withoutClients: ['n4'] });
    const { verdict } = await check([without, ...rounds(5, 5, 5)], {}, 4);
    expect(verdict).toEqual({ verdict: 'valid' });
  });

  test('where one node is missing', async () => {
    const { verdict, summary } = await check([final, ...rounds(5, 5, 5)], {}, 4);
    expect(verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(summary).toContain('n4 did not respond');
  });

  test('where nothing was read', async () => {
    for (const entries of [[], [write(1, 5)], [...rounds(5, 5, 5), write(1, 6)]])
      expect(await check(entries)).toMatchObject({
        verdict: { verdict: 'unknown', reason: 'vacuous' },
      });
  });
});

test('in a history without phases the reads after the last write are judged', async () => {
  const before = [read(1, 4), read(2, 5), write(1, 5)];
  expect(await check([...before, ...rounds(5, 5, 5)])).toMatchObject({
    verdict: { verdict: 'valid' },
  });
  expect(await check([...before, ...rounds(5, 4, 5)])).toMatchObject({
    verdict: { verdict: 'invalid' },
  });
});

describe('a node that serves no final read', () => {
  const verdictWith = async (servesClients: boolean) => {
    const roles = [
      { nodes: ['n1', 'n2'], servesClients: true },
      { nodes: ['n3'], servesClients },
    ];
    return (await check([mark('load', { roles }), final, ...rounds(6, 6)])).verdict.verdict;
  };

  test('is missed only if its role serves clients', async () => {
    expect(await verdictWith(false)).toBe('valid');
    expect(await verdictWith(true)).toBe('unknown');
  });
});

describe('after final reads that agree', () => {
  const agreed = [mark('final-reads'), read(1, 5), read(2, 5), read(3, 5)];

  test('the final writes are not compared', async () => {
    const { verdict } = await check([...agreed, mark('final-writes'), write(1, 6)]);
    expect(verdict.verdict).toBe('valid');
  });

  test('a key that no node returned is counted', async () => {
    const [invoke] = read(1, null, 9);
    const { summary } = await check([...agreed, [invoke!, { ...invoke!, type: 'fail' }]]);
    expect(summary).toContain('no node returned 1 other key');
  });
});
