import { describe, expect, test } from 'vitest';
import { nodeIds } from '../../../src/core/model/ids.ts';
import { Simulation } from '../../../src/simulator/simulation.ts';
import { leaseHolder } from './lease-holder.ts';

/** A client that got a lease of a second; `renew` handles its renewals. */
function holderWith(renew: () => Promise<boolean>) {
  const settings = { members: nodeIds(1), bugs: [], options: {} };
  const simulation = new Simulation({ seed: 1, program: async () => {}, settings });
  const clock = simulation.clientEnv(simulation.members[0]!);
  const holder = leaseHolder(clock, renew);
  holder.granted('a', { token: 7, durationMs: 1000 }, clock.monotonicNow());
  return { simulation, holder };
}

describe("a lease's holder", () => {
  test('relies on the lease for as long as it is renewed', async () => {
    const { simulation, holder } = holderWith(async () => true);
    await simulation.run(10_000);
    expect(holder.giveUp('a')).toEqual({ token: 7, isHeld: true, reliedMs: 10_000 });
    expect(holder.giveUp('a')).toBeUndefined();
  });

  test('without a reply, stops relying on it well before its time is over', async () => {
    const { simulation, holder } = holderWith(() => Promise.reject(new Error('no answer')));
    await simulation.run(10_000);
    expect(holder.giveUp('a')).toEqual({ token: 7, isHeld: false, reliedMs: 750 });
  });

  test('stops relying on it at once when it learns that the lease is over', async () => {
    const { simulation, holder } = holderWith(async () => false);
    await simulation.run(10_000);
    expect(holder.giveUp('a')).toEqual({ token: 7, isHeld: false, reliedMs: 200 });
  });

  test('gains nothing from a reply that comes too late', async () => {
    const late = Promise.withResolvers<boolean>();
    const { simulation, holder } = holderWith(() => late.promise);
    await simulation.run(800);
    late.resolve(true);
    await simulation.run(10);
    expect(holder.giveUp('a')).toMatchObject({ isHeld: false, reliedMs: 750 });
  });
});
