import { describe, expect, test } from 'vitest';
import { nodeIds, type NodeId } from '../../../src/core/model/ids.ts';
import { quorumBugs } from './bugs.ts';
import { quorum, type MakeQuorum } from './quorum.ts';

function subsets(members: readonly NodeId[]): NodeId[][] {
  let all: NodeId[][] = [[]];
  for (const member of members) all = all.concat(all.map((each) => [...each, member]));
  return all;
}

/** Whether any two sets that count as a quorum share a member. */
function alwaysMeet(make: MakeQuorum, count: number): boolean {
  const members = nodeIds(count);
  const made = make(members);
  const enough = subsets(members).filter((each) => made.isMet(each));
  return enough.every((a) => enough.every((b) => a.some((member) => b.includes(member))));
}

const counts = [1, 2, 3, 4, 5, 6, 7];

describe('quorum', () => {
  test.each(counts)('any two quorums of %i members have a member in common', (count) => {
    expect(alwaysMeet(quorum, count)).toBe(true);
  });

  test.each(counts.slice(2))('a quorum of %i members does not need the minority', (count) => {
    const members = nodeIds(count);
    const made = quorum(members);
    expect(made.isMet(members.slice(0, made.size))).toBe(true);
    expect(count - made.size).toBe(Math.ceil(count / 2) - 1);
  });

  test('a member that is named twice counts once', () => {
    const [a, b] = nodeIds(3) as [NodeId, NodeId];
    expect(quorum(nodeIds(3)).isMet([a, a])).toBe(false);
    expect(quorum(nodeIds(3)).isMet([a, b])).toBe(true);
  });

  test('a node that is not a member does not count', () => {
    const [a, , , stranger] = nodeIds(4) as [NodeId, NodeId, NodeId, NodeId];
    expect(quorum(nodeIds(3)).isMet([a, stranger])).toBe(false);
  });
});

describe('half is enough', () => {
  const { part } = quorumBugs['half-is-enough'];

  test.each([2, 4, 5, 6, 7])('two quorums of %i members may have no member in common', (count) => {
    expect(alwaysMeet(part, count)).toBe(false);
  });

  test('two of five members are enough', () => {
    expect(part(nodeIds(5)).size).toBe(2);
  });
});
