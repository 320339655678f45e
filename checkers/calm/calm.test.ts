import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import type { RecordedEntry } from '../check-history.ts';
import { inputOf } from '../input.fixture.ts';
import { calm } from './calm.ts';

const mark = (f: string, ms: number, value: unknown = null): RecordedEntry => ({
  process: 'phase',
  type: 'info',
  f,
  value,
  timeNs: ms * 1e6,
});
const fault = (ms: number): RecordedEntry => ({
  process: 'nemesis:kill',
  type: 'invoke',
  f: 'start',
  value: null,
  timeNs: ms * 1e6,
});
const read = (from: number, to: number, end: Partial<RecordedEntry> = {}): RecordedEntry[] => [
  { process: 0, type: 'invoke', f: 'read', key: 1, value: null, timeNs: from * 1e6 },
  { process: 0, type: 'ok', f: 'read', key: 1, value: 1, timeNs: to * 1e6, ...end },
];

const found = async (...entries: (RecordedEntry | RecordedEntry[])[]) =>
  (await calm.check(inputOf(entries.flat()), defaultBudget)).findings.map(({ type }) => type);

describe('a response', () => {
  const load = mark('load', 0, { calm: { responseMsMax: 100 } });

  test('is too slow above the bound, and not at it', async () => {
    expect(await found(load, read(0, 101), mark('heal', 200))).toEqual(['slow-response']);
    expect(await found(load, read(0, 100), mark('heal', 200))).toEqual([]);
  });

  test('counts only until the first fault', async () => {
    const [invoke, end] = read(0, 900) as [RecordedEntry, RecordedEntry];
    expect(await found(load, invoke, fault(50), end, mark('heal', 999))).toEqual([]);
    expect(await found(load, invoke, fault(150), end)).toEqual(['slow-response']);
  });
});

describe('failures', () => {
  const run = (failed: number, error: string) =>
    found(
      mark('load', 0, { calm: { failureShareMax: 0.02 } }),
      ...Array.from({ length: 100 }, (_, n) =>
        read(n, n, n < failed ? { type: 'fail', error } : {}),
      ),
      mark('heal', 100),
    );

  test('of a quarter of the operations are too many', async () => {
    expect(await run(25, 'timeout')).toEqual(['too-many-failures']);
  });

  test('are not refusals, nor a few more than the bound by chance', async () => {
    expect(await run(25, 'sold out')).toEqual([]);
    expect(await run(5, 'timeout')).toEqual([]);
  });
});

describe('the first reads', () => {
  const at = (node: string, value: number) => read(1, 1, { node: node as NodeId, value });
  const begin = mark('final-reads', 0);
  const end = mark('first-reads', 2, { afterSeconds: 5 });

  test('must agree, even if a read repairs the node', async () => {
    expect(await found(begin, at('n1', 1), at('n2', 0), at('n2', 1), end)).toEqual([
      'first-reads-differ',
    ]);
    expect(await found(begin, at('n1', 1), at('n2', 1), end)).toEqual([]);
  });

  test('do not count as agreeing if they failed', async () => {
    const entries = [begin, ...at('n1', 1), ...read(1, 1, { type: 'fail' }), end];
    const { summary } = await calm.check(inputOf(entries), defaultBudget);
    expect(summary).toContain('not compared');
  });

  test('are not judged where the system states no time', async () => {
    expect(await found(begin, at('n1', 1), at('n2', 0))).toEqual([]);
  });
});
