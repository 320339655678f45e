import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { ClusterTurn } from './cluster-turn.ts';

const staleRead = (turn: ClusterTurn): void =>
  turn.note({ process: 'phase', f: 'violation-seen', value: { checker: 'linearizable' } } as Entry);
const damage = (turn: ClusterTurn): void => turn.noteDamage('unreadable-key');
const nothing = (): void => {};

test.each([
  ['no problem', 0, nothing, nothing],
  ['stale reads without a fault', 0, staleRead, staleRead],
  ['stale reads under each fault', 8, nothing, staleRead],
  ['damage without a fault', 0, damage, damage],
  ['damage from each fault', 60, staleRead, damage],
])('60 steps with %s replace %i clusters', (_, expected, inCalm, inStep) => {
  const begin = (turn: ClusterTurn): ClusterTurn => {
    inCalm(turn);
    turn.endCalm();
    return turn;
  };
  let turn = begin(new ClusterTurn());
  let replaced = 0;
  for (let step = 0; step < 60; step++) {
    inStep(turn);
    turn.endStep(String(step));
    if (!turn.isSpoiled) continue;
    turn = begin(new ClusterTurn(turn.handover()));
    replaced += 1;
  }
  expect(replaced).toBe(expected);
  expect(turn.handover().done).toHaveLength(60);
});
