import { describe, expect, test } from 'vitest';
import { simulatedNode } from '../../../src/simulator/simulated-node.fixture.ts';
import { logIndex } from '../write-ahead-log/entry.ts';
import { fencing } from './fencing.ts';
import type { Revocation } from './lease-table.ts';
import { leases } from './lease.ts';

/** A node, and the revocations that it proposed. */
function node() {
  const { simulation, env } = simulatedNode();
  const proposed: Revocation[] = [];
  const revoke = (one: Revocation): void => void proposed.push(one);
  const part = leases(env(), { durationMs: 1000, revoke });
  return { simulation, proposed, leases: part };
}
const at = logIndex;

describe('leases', () => {
  test('a name has one holder, whose token is the log index of the grant', () => {
    const { leases } = node();
    expect(leases.grant('a', at(5))).toMatchObject({ token: 5 });
    expect(leases.grant('a', at(6))).toBeUndefined();
    expect(leases.grant('b', at(7))).toMatchObject({ token: 7 });
    expect(leases.release('a', at(5))).toBe(true);
    expect(leases.grant('a', at(9))).toMatchObject({ token: 9 });
  });

  test('who held a name before can neither renew nor release it', () => {
    const { leases } = node();
    leases.grant('a', at(5));
    leases.release('a', at(5));
    leases.grant('a', at(6));
    expect([leases.renew('a', at(5), at(7)), leases.release('a', at(5))]).toEqual([false, false]);
    expect(leases.renew('a', at(6), at(8))).toBe(true);
  });

  test('the leader proposes to revoke a lease that was not renewed in time, and no other', async () => {
    const { simulation, leases, proposed } = node();
    leases.leads(true);
    leases.grant('a', at(1));
    leases.grant('b', at(2));
    await simulation.run(800);
    leases.renew('b', at(2), at(3));
    await simulation.run(400);
    expect(proposed).toEqual([{ key: 'a', token: 1, renewedAt: 1 }]);
  });

  test('a follower revokes nothing; when it is elected, leases have their full time again', async () => {
    const { simulation, leases, proposed } = node();
    leases.grant('a', at(1));
    await simulation.run(5000);
    leases.leads(true);
    await simulation.run(900);
    expect(proposed).toEqual([]);
    await simulation.run(200);
    expect(proposed).toHaveLength(1);
    leases.leads(false);
    await simulation.run(5000);
    expect(proposed).toHaveLength(1);
  });

  test('a revocation is void when the lease was renewed after it was decided', () => {
    const { leases } = node();
    leases.grant('a', at(1));
    leases.renew('a', at(1), at(2));
    expect(leases.revoke({ key: 'a', token: at(1), renewedAt: at(1) })).toBe(false);
    expect(leases.revoke({ key: 'a', token: at(1), renewedAt: at(2) })).toBe(true);
    expect(leases.held.size).toBe(0);
  });

  test('are carried by a snapshot, with their tokens', () => {
    const one = node().leases;
    const other = node().leases;
    one.grant('a', at(1));
    other.grant('b', at(2));
    other.load(JSON.parse(JSON.stringify(one.save())) as ReturnType<typeof one.save>);
    expect(other.grant('a', at(3))).toBeUndefined();
    expect(other.grant('b', at(4))).toBeDefined();
    expect(other.release('a', at(1))).toBe(true);
  });
});

describe('fencing', () => {
  test('refuses tokens that are older than one it has seen, also after a snapshot', () => {
    const store = fencing();
    expect([store.admits('a', 3), store.admits('a', 3), store.admits('a', 2)]).toEqual([
      true,
      true,
      false,
    ]);
    expect(store.admits('b', 2)).toBe(true);
    const restored = fencing();
    restored.load(store.save());
    expect([restored.admits('a', 2), restored.admits('a', 4)]).toEqual([false, true]);
  });
});
