import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../../src/core/model/ids.ts';
import { incarnationOfStart, prevailsOver } from './member.ts';
import { membershipView } from './membership.ts';

const [n1, n2, n3] = nodeIds(3) as [NodeId, NodeId, NodeId];

/** The beliefs of n1, which has received the first incarnation of the others. */
function believedByN1() {
  const members = membershipView(
    { node: n1, trace: () => {} },
    { nodes: [n1, n2, n3], incarnation: incarnationOfStart(1), suspicionRounds: 3 },
  );
  for (const node of [n2, n3])
    members.receive({ node, incarnation: incarnationOfStart(1), state: 'alive' });
  const rounds = (count: number): void => {
    for (let n = 0; n < count; n++) members.nextRound();
  };
  return { members, rounds };
}

describe('a suspected member', () => {
  test('is taken for dead when its rounds are over', () => {
    const { members, rounds } = believedByN1();
    members.suspect(n2);
    rounds(2);
    expect(members.of(n2).state).toBe('suspect');
    rounds(1);
    expect(members.of(n2).state).toBe('dead');
  });

  test('is not when it contradicts in time', () => {
    const { members, rounds } = believedByN1();
    members.suspect(n2);
    rounds(2);
    members.receive({ ...members.of(n2), state: 'alive' });
    expect(members.of(n2).state).toBe('suspect');
    members.receive({ node: n2, incarnation: members.of(n2).incarnation + 1, state: 'alive' });
    rounds(10);
    expect(members.of(n2).state).toBe('alive');
  });
});

describe('a node that learns that it is gone', () => {
  test('contradicts with an incarnation that prevails everywhere', () => {
    const { members } = believedByN1();
    const rumour = { ...members.of(n1), state: 'dead' } as const;
    members.receive(rumour);
    expect(members.of(n1).state).toBe('alive');
    expect(prevailsOver(members.of(n1), rumour)).toBe(true);
  });

  test('does not when it has left', () => {
    const { members } = believedByN1();
    members.leave();
    const left = members.of(n1);
    members.receive({ ...left, incarnation: left.incarnation + 1, state: 'dead' });
    expect(members.of(n1)).toEqual(left);
  });
});

test('a restarted member prevails over all that was believed of it before', () => {
  const before = { node: n2, incarnation: incarnationOfStart(1) + 999, state: 'left' } as const;
  const after = { node: n2, incarnation: incarnationOfStart(2), state: 'alive' } as const;
  expect(prevailsOver(after, before)).toBe(true);
  expect(prevailsOver(before, after)).toBe(false);
});
