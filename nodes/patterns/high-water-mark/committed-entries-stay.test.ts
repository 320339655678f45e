import { describe, expect, test } from 'vitest';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { committedEntriesStay } from './committed-entries-stay.ts';

const judge = (...events: readonly Untimed[]) => committedEntriesStay.check(traceFrom(...events));

const has = (node: string, index: number, generation = 1): Untimed =>
  event(node, 'entry-appended', { index, generation });
const applies = (node: string, index: number, generation = 1): Untimed =>
  event(node, 'entry-applied', { index, generation, digest: 'd' });
const cuts = (node: string, index: number): Untimed => event(node, 'suffix-cut', { index });

describe('committed entries stay', () => {
  test('a node that removes an entry which another has applied is named', () => {
    const judgement = judge(has('n2', 1), has('n2', 2), applies('n1', 1), cuts('n2', 1));
    expect(judgement).toMatchObject({
      kind: 'violated',
      summary: 'n2 removed entry 1 of generation 1 from its log, which was committed',
    });
  });

  test('another entry at the same index may go, and so may one that no node has applied', () => {
    expect(judge(has('n2', 1, 1), applies('n1', 1, 2), cuts('n2', 1)).kind).toBe('held');
    const later = [has('n2', 1), has('n2', 2), applies('n1', 1), cuts('n2', 2)];
    expect(judge(...later).kind).toBe('held');
  });

  test('what replaced a removed entry counts from then on', () => {
    const replaced = [has('n2', 1), cuts('n2', 1), has('n2', 1, 2), applies('n1', 1, 2)];
    expect(judge(...replaced).kind).toBe('held');
    expect(judge(...replaced, cuts('n2', 1)).kind).toBe('violated');
  });

  test('a node may remove an entry that was committed in a generation after its own', () => {
    const enters = (node: string, generation: number): Untimed =>
      event(node, 'generation-entered', { generation });
    const commits = [enters('n2', 4), has('n2', 1, 2), enters('n1', 5), applies('n1', 1, 2)];
    expect(judge(...commits, cuts('n2', 1)).kind).toBe('held');
    expect(judge(...commits, enters('n2', 5), cuts('n2', 1)).kind).toBe('violated');
  });

  test('a node that died before it traced a removal is not blamed for the next one', () => {
    const opens = event('n2', 'log-opened', { first: 1, last: 0 });
    expect(judge(has('n2', 1), opens, applies('n1', 1), cuts('n2', 1)).kind).toBe('held');
  });

  test('reports nothing for entries that came with a snapshot', () => {
    const events = [has('n2', 1), applies('n1', 1), applies('n1', 2), applies('n1', 3)];
    expect(judge(...events, has('n2', 9), cuts('n2', 3)).kind).toBe('held');
  });

  test('says so when nothing was applied', () => {
    expect(judge(has('n1', 1)).kind).toBe('vacuous');
  });
});
