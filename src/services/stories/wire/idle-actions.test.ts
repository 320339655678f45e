import { expect, test } from 'vitest';
import type { PerformedAction } from '../../../core/history/performed-actions.ts';
import { idleActionsOf } from './idle-actions.ts';

/** `pay` runs from 0 to 5 and from 20 to 25, and `sign` from 10 to 15 and from 30 to 35. */
const runsWith = (request: string): PerformedAction[] =>
  ['pay', 'sign', 'pay', 'sign'].map((action, i) => {
    const requests: readonly string[] = [`${request} → 200`];
    return {
      action,
      outcome: 'ok',
      requests,
      callNs: 10 * i,
      returnNs: 10 * i + 5,
    } as PerformedAction;
  });

test.each([
  ['only the other one writes', 'POST /a', [12, 32], ['pay']],
  ['it writes the first time', 'POST /a', [2, 12, 32], []],
  ['a write follows its response', 'POST /a', [12, 27, 32], []],
  ['it is a GET', 'GET /a', [], []],
  ['it may be a GraphQL query', 'POST /api orders', [], []],
])('decides whether an action is idle if %s', (_, request, writesNs, expected) => {
  const idle = idleActionsOf(runsWith(request), writesNs);
  expect(idle.map(([first]) => first!.action)).toEqual(expected);
});
