/** Which promise a finding breaks, which ticks it withdraws, and what advice it gets. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { Traits } from '../bench/verdicts/programs/liars/traits.ts';
import type { Promises } from '../src/core/model/promises.ts';
import { simulated } from './promises/simulated.ts';

const folder = mkdtempSync(join(tmpdir(), 'dsp-blame-'));
afterAll(() => rmSync(folder, { recursive: true }));
const liars = new URL('../bench/verdicts/programs/liars', import.meta.url).href;
let configs = 0;

interface Sweep {
  readonly traits?: Traits;
  readonly promises?: Promises;
  readonly workload?: string;
  readonly nodes?: number;
}

/** The verdict, and for each promise its status with the reason or the advice. */
async function sweep(steps: string, { traits = {}, promises = {}, ...settings }: Sweep) {
  const config = join(folder, `${configs++}.config.mts`);
  const source = `import { store } from '${liars}/system.ts';
    import { adds } from '${liars}/actions.ts';
    const systems = { store: { ...store, promises: ${JSON.stringify(promises)} } };
    export default { systems, workloads: { adds: { ...adds, system: systems.store } } };`;
  writeFileSync(config, source);
  const option = {
    traits: JSON.stringify(traits),
    'sim.conditions': 'calm',
    ...(steps === 'first' ? { 'sweep.depth': steps } : { 'sweep.only': steps }),
  };
  const run = await simulated({
    config,
    system: 'store',
    runtime: 'sim',
    nemesis: ['sweep'],
    nodes: 3,
    rate: 40,
    seed: 1,
    recoveryBoundSeconds: 10,
    option,
    ...settings,
  });
  const results = run.promises!.map(({ name, status, why, weaker }) => [
    name,
    [status, why ?? weaker].filter(Boolean).join(', '),
  ]);
  const passed = run.sweep!.filter(({ outcome }) => outcome === 'passed').map(({ id }) => id);
  const notes = run.findings.map(({ type }) => type);
  return { verdict: run.verdict, ...Object.fromEntries(results), passed, notes };
}

const inDoubt = expect.stringMatching(/^not-tested, a violation .*leaves it in doubt$/);
const eventualSet = { workload: 'set', promises: { reads: 'eventual' } } as const;

describe('blame', () => {
  test('a stale read under a wrong clock breaks reads, and leaves the clock in doubt', async () => {
    const traits = { lagMs: 300, lagsAfterMs: 12_000 };
    expect(await sweep('clock-back:all,clock-ahead:all', { traits, nodes: 1 })).toMatchObject({
      reads: 'broken',
      clockSkewMsMax: inDoubt,
    });
  });

  test('a node that exits at a jump of its clock breaks the promise of the clock', async () => {
    const traits = { skewMsMax: 1000, exitsOnSkew: true } as const;
    expect(await sweep('clock-ahead:follower', { traits })).toMatchObject({
      clockSkewMsMax: 'broken, clockSkewMsMax: 0',
    });
  });

  test('a stale read without a fault is offered weaker reads', async () => {
    expect(await sweep('pause:all', { traits: { lagMs: 300 }, nodes: 1 })).toMatchObject({
      reads: "broken, reads: 'eventual'",
    });
  });

  test('a node that cannot start after a kill leaves no tick that this contradicts', async () => {
    const promises = { failover: true, catchUp: true, stallSecondsMax: 20 };
    const steps = 'partition:leader-alone,clock-back:leader,power-loss:all,kill:follower';
    expect(await sweep(steps, { traits: { startsMax: 2 }, promises })).toMatchObject({
      passed: expect.arrayContaining(['partition:leader-alone', 'power-loss:all']),
      durability: 'broken',
      failover: inDoubt,
      catchUp: inDoubt,
      stallSecondsMax: inDoubt,
      partitions: 'held',
    });
  });

  test('a lost write withdraws the tick of linearizable reads', async () => {
    expect(await sweep('pause:all,kill:all', { traits: { disk: 'none' }, nodes: 1 })).toMatchObject(
      {
        durability: "broken, durability: 'none'",
        reads: inDoubt,
      },
    );
  });

  test.for<[string, Traits, string]>([
    ['power-loss:all', { disk: 'unsynced' }, "broken, durability: 'kill'"],
    ['kill:all', { disk: 'none' }, "broken, durability: 'minority-kill'"],
    // A linearizable store that loses writes with one node has a bug in its election.
    ['kill:leader', { disk: 'none', hasFixedLeader: true }, 'broken'],
  ])('a loss in %s of %j: %s', async ([steps, traits, durability]) => {
    const promises = { failover: false };
    expect(await sweep(steps, { traits, promises, workload: 'set' })).toMatchObject({ durability });
  });

  test('a loss in a partition is offered a weaker promise only with weak reads', async () => {
    const traits = { commitsAlone: true } as const;
    const steps = 'power-loss:all,partition:leader-alone';
    expect(await sweep(steps, { traits, workload: 'set' })).toMatchObject({
      passed: ['calm', 'power-loss:all'],
      partitions: 'broken',
      durability: inDoubt,
    });
    expect(await sweep('partition:leader-alone', { traits, ...eventualSet })).toMatchObject({
      partitions: "broken, partitions: 'may-lose-writes'",
    });
  });
});

describe("partitions: 'may-lose-writes'", () => {
  const promises = { reads: 'eventual', partitions: 'may-lose-writes' } as const;
  const steps = 'partition:leader-alone,kill:all';

  test('allows a loss in a partition, and still holds a store to its durability', async () => {
    const traits = { commitsAlone: true } as const;
    expect(await sweep(steps, { traits, promises, workload: 'set' })).toMatchObject({
      verdict: 'valid',
      partitions: 'not-promised',
      notes: expect.arrayContaining(['allowed-loss']),
    });
    const withoutDisk = { traits: { ...traits, disk: 'none' }, promises, workload: 'set' } as const;
    expect(await sweep(steps, withoutDisk)).toMatchObject({
      verdict: 'invalid',
      durability: expect.stringMatching(/^broken/),
    });
  });

  test('leaves partitions out where a check would take the loss for a wrong read', async () => {
    const { passed } = await sweep('first', { promises: { partitions: 'may-lose-writes' } });
    expect(passed).toContain('kill:all');
    expect(passed.filter((id: string) => /partition|pause/.test(id))).toEqual([]);
  });
});

describe('what earns "held"', () => {
  test.for<[string, Promises, string]>([
    ['convergence', { durability: 'kill' }, 'durability'],
    ['session', { reads: 'linearizable' }, 'reads'],
    ['bank', { isolation: 'serializable' }, 'isolation'],
  ])('the workload %s does not earn %j', async ([workload, promises, name]) => {
    expect(await sweep('kill:all', { workload, promises })).toMatchObject({
      verdict: 'valid',
      [name]: `not-tested, the ${workload} workload cannot check it`,
    });
  });

  test.for<[Promises, string, Traits, Traits]>([
    [{ durability: 'kill' }, 'kill:node:all', { disk: 'unsynced' }, { writeAfterMs: 500 }],
    [{ partitions: 'keeps-writes' }, 'partition:leader-alone', {}, { commitsAlone: true }],
  ])('the actions of a service earn %j with `once`', async ([promises, steps, keeper, liar]) => {
    const [name] = Object.keys(promises) as [string];
    expect(await sweep(steps, { workload: 'adds', promises, traits: keeper })).toMatchObject({
      verdict: 'valid',
      [name]: 'held',
    });
    expect(await sweep(steps, { workload: 'adds', promises, traits: liar })).toMatchObject({
      verdict: 'invalid',
      [name]: expect.not.stringMatching(/^held/),
    });
  });

  test('a bound of staleness is earned only by a step that outlasts it', async () => {
    const promises = { reads: { staleMsMax: 3000 } };
    const keeper = { traits: { lagMs: 2500 }, promises, nodes: 1 };
    expect(await sweep('pause:all', keeper)).toMatchObject({
      verdict: 'valid',
      reads: expect.stringMatching(/^not-tested/),
    });
    expect(await sweep('late-reads:all', keeper)).toMatchObject({
      verdict: 'valid',
      reads: 'held',
    });
    expect(await sweep('late-reads:all', { ...keeper, traits: { lagMs: 3500 } })).toMatchObject({
      reads: 'broken',
    });
  });

  test('a bound of a calm cluster that no check has judged is not held', async () => {
    const promises = { calm: { agreeWithinSeconds: 1 } };
    expect(await sweep('pause:all', { promises, workload: 'siblings', nodes: 1 })).toMatchObject({
      calm: expect.stringMatching(/^not-tested, not every bound was checked/),
    });
  });

  test("a store in memory gets a rolling restart under 'minority-kill', and survives it", async () => {
    const promises = { durability: 'minority-kill' } as const;
    expect(
      await sweep('restart-in-turn:one', { traits: { disk: 'none' }, promises }),
    ).toMatchObject({
      verdict: 'valid',
      passed: ['calm', 'restart-in-turn:one'],
    });
  });
});
