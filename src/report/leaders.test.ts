import { expect, test } from 'vitest';
import type { Entry } from '../core/history/entry.ts';
import type { Traced } from '../core/model/trace.ts';
import { leadersOf } from './leaders.ts';

const traced = (us: number, node: string, event: string) =>
  ({ node, event, timeNs: us * 1000 }) as Traced;
const struck = (state: unknown): Entry => ({
  index: 0,
  timeNs: 4000,
  process: 'nemesis:kill',
  type: 'ok',
  f: 'start',
  value: { evidence: { after: { n1: state } } },
});

test.each([
  ['steps down', [traced(3, 'n1', 'leader-stepped-down')], [], 3],
  ['starts again', [traced(3, 'n1', 'started')], [], 3],
  ['is killed', [], [struck('dead')], 4],
  ['dies of its disk', [], [struck({ state: 'dead' })], 4],
  ['is paused', [], [struck('paused')], 9],
  ['is replaced unawares', [traced(3, 'n2', 'leader-elected')], [], 9],
])('the belief of a leader that %s has the right end', (_, events, marks, endUs) => {
  const [first] = leadersOf([traced(1, 'n1', 'leader-elected'), ...events], marks, 0, 9);
  expect(first).toMatchObject({ node: 'n1', startUs: 1, endUs });
});
