import { expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { faultImpactsIn } from './disturbances.ts';

function touchedBy(evidence: object) {
  const start = { process: 'nemesis:x', f: 'start', timeNs: 0 };
  const marks = [
    { ...start, index: 0, type: 'invoke', value: {} },
    { ...start, index: 1, type: 'ok', value: { evidence } },
  ];
  return faultImpactsIn(marks as Entry[], ['n1', 'n2'])[0]!.touched;
}

test("a fault affects the nodes of its evidence, and a user's fault may affect any", () => {
  const after = { n1: 'active' };
  expect(touchedBy({ after })).toEqual(new Set(['n1']));
  expect(touchedBy({ after, custom: true })).toBeUndefined();
});
