import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../../src/core/model/ids.ts';
import { event, traceFrom, type Untimed } from '../trace.fixture.ts';
import { generationNeverGoesBack } from './invariants.ts';

const entered = (node: string, generation: number): Untimed =>
  event(node, 'generation-entered', { generation });
const started = event('n1', 'started', { incarnation: 2 });

const judge = (...events: readonly Untimed[]) =>
  generationNeverGoesBack.check(traceFrom(...events));

describe('a generation never goes back', () => {
  test('holds when a restarted node enters the generation that it had on disk', () => {
    const again = [entered('n1', 3), started, entered('n1', 3), entered('n1', 4)];
    expect(judge(...again, entered('n2', 1)).kind).toBe('held');
  });

  test('a restarted node that begins with generation 0 is named', () => {
    expect(judge(entered('n1', 3), started, entered('n1', 0)).summary).toBe(
      'n1 was in generation 3, and later in generation 0',
    );
  });

  test('a vote in an older generation is a violation too', () => {
    const vote = event('n1', 'vote-granted', { generation: 2, to: 'n2' as NodeId });
    expect(judge(entered('n1', 3), vote).kind).toBe('violated');
    expect(judge(entered('n1', 2), vote).kind).toBe('held');
  });
});
