import { describe, expect, test } from 'vitest';
import type { Env } from '../../../nodes/sdk/env.ts';
import { nodeIds } from '../../core/model/ids.ts';
import { Simulation } from '../simulation.ts';
import { watchForEnvBypass, type EnvBypass } from './env-bypass.ts';

/** The reports for a node that runs `act`. */
async function bypassesOf(act: (env: Env) => unknown): Promise<EnvBypass[]> {
  const bypasses: EnvBypass[] = [];
  const simulation = new Simulation({
    seed: 1,
    settings: { members: nodeIds(1), bugs: [], options: {} },
    program: async (env) => void (await act(env)),
  });
  using _ = watchForEnvBypass((bypass) => bypasses.push(bypass));
  simulation.startAll();
  await simulation.run(10);
  return bypasses;
}

describe('watching for calls that bypass Env', () => {
  test.each<[string, () => unknown]>([
    ['Date.now', () => Date.now()],
    ['new Date', () => new Date()],
    ['Math.random', () => Math.random()],
    ['performance.now', () => performance.now()],
    ['process.hrtime', () => process.hrtime()],
    ['crypto.randomUUID', () => crypto.randomUUID()],
    ['globalThis.setTimeout', () => clearTimeout(setTimeout(() => {}, 1))],
  ])('reports %s in node code', async (call, act) => {
    expect((await bypassesOf(act)).map((bypass) => bypass.call)).toEqual([call]);
  });

  test('reports a call after an await', async () => {
    const bypasses = await bypassesOf(async (env) => {
      await env.files.list();
      await Promise.resolve();
      Date.now();
    });
    expect(bypasses).toHaveLength(1);
  });

  test('ignores calls through Env and dates that are given', async () => {
    const bypasses = await bypassesOf(async (env) => {
      env.wallNow();
      env.monotonicNow();
      env.random.fraction();
      env.after(1, () => {});
      await env.files.append('a', Uint8Array.of(1));
      return new Date(0);
    });
    expect(bypasses).toEqual([]);
  });

  test('ignores code outside the nodes, and restores every function at the end', async () => {
    const before = [Date, Date.now, setTimeout, Math.random];
    const bypasses: EnvBypass[] = [];
    {
      using _ = watchForEnvBypass((bypass) => bypasses.push(bypass));
      expect(new Date(5).getTime()).toBe(5);
      expect(Date.now()).toBeGreaterThan(0);
    }
    expect(bypasses).toEqual([]);
    expect([Date, Date.now, setTimeout, Math.random]).toEqual(before);
  });
});
