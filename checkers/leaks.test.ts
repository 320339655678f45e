import { describe, expect, test } from 'vitest';
import { defaultBudget } from '../src/core/seams/checker.ts';
import { inputOf } from './input.fixture.ts';
import { leaks, nodesHold } from './leaks.ts';

const check = (value?: object) => {
  const mark = { process: 'phase', type: 'info', f: nodesHold, value } as const;
  return leaks.check(inputOf(value === undefined ? [] : [mark]), defaultBudget);
};

describe('a leak', () => {
  test('is more than a node may hold, and names the node, the thing, the count and the bound', () => {
    const held = { n1: { requests: { count: 0, max: 0 } }, n2: { requests: { count: 3, max: 0 } } };
    expect(check(held)).toMatchObject({
      verdict: { verdict: 'invalid', kind: 'liveness' },
      findings: [
        {
          type: 'leak',
          summary: 'n2 still held 3 requests after the load ended; the limit is 0',
        },
      ],
    });
  });

  test('is nothing within the bound, and nothing that no node speaks of', () => {
    const held = { n1: { replies: { count: 100, max: 100 } } };
    expect(check(held)).toMatchObject({ verdict: { verdict: 'valid' }, findings: [] });
    expect(check()).toMatchObject({ verdict: { verdict: 'valid' }, findings: [] });
  });
});
