/**
 * Every system keeps its promises with every option that it has, under every workload that it
 * offers: a wrong accusation mostly comes from options that a workload does not know of.
 *
 * The systems say themselves which values are to be tried. A share of all pairs is; all of them are
 * with `DSP_TEST_SIZE=20`.
 */
import { describe, expect, test } from 'vitest';
import { nemeses } from '../../nemeses/registry.ts';
import { configSchema } from '../../src/config/schema.ts';
import { settingsFromConfig } from '../../src/config/settings.ts';
import type { Nemesis } from '../../src/core/seams/nemesis.ts';
import type { System } from '../../src/core/seams/system.ts';
import type { Workload } from '../../src/core/seams/workload.ts';
import { builtIn } from '../../src/run/plan/definitions.ts';
import { whyInapplicable } from '../../src/run/plan/families.ts';
import { makePlan } from '../../src/run/plan/plan.ts';
import { bindCalls } from '../../src/run/clients/session-calls.ts';
import { judgeSimulated, simulate } from '../../src/run/simulate.ts';
import { missingCapabilities, runtimeProfiles } from '../../src/runtimes/capabilities.ts';
import { whyNotSimulated } from '../../src/simulator/runtime.ts';
import { workloads } from '../../workloads/registry.ts';
import { scaled } from '../support/size.ts';

type Options = Readonly<Record<string, string>>;

/** `maelstrom` runs the user's program, so it has no promises to keep. */
const systems = Object.values<System>(builtIn.systems).filter(({ stdio }) => stdio === undefined);
/** Of so many pairs of a workload and a set of options one is tried. */
const pairsForEachTried = Math.max(1, Math.round(20 / scaled(1)));

test.each(systems)('$name says values to try for each of its options', ({ options, samples }) => {
  const tried = new Set((samples ?? []).flatMap((each) => Object.keys(each)));
  expect(Object.keys(options).filter((name) => !tried.has(name))).toEqual([]);
});

const offered = (system: System): readonly Workload[] =>
  Object.values<Workload>(workloads).filter((each) => bindCalls(each, system) !== undefined);

async function verdictOf(system: System, workload: string, option: Options, isCalm: boolean) {
  const nemesis = isCalm
    ? []
    : Object.values<Nemesis>(nemeses)
        .filter((each) => whyInapplicable(each, system) === undefined)
        .filter((each) => each.isForServers !== true && each.needsIdempotentActions !== true)
        .filter(({ needs }) => missingCapabilities(runtimeProfiles.sim, system, needs).length === 0)
        // Under all faults at once, too few lock holders get to write for a verdict.
        .filter(({ family }) => workload !== 'lock' || family === 'pause')
        .map(({ family }) => family);
  const given = { runtime: 'sim', system: system.name, workload, option, nemesis };
  const config = configSchema.parse({ ...given, timeLimit: 8, seed: '1' });
  const plan = makePlan(settingsFromConfig(config), builtIn);
  return judgeSimulated(plan, await simulate(plan, builtIn));
}

describe.each(systems.filter((system) => whyNotSimulated(system) === undefined))(
  '$name is valid',
  (system) => {
    const all = [{}, ...(system.samples ?? [])].flatMap((option, at) =>
      offered(system).map((workload, place) => ({ option, workload: workload.name, at, place })),
    );
    // Each set of options meets other workloads than the one before it.
    const tried = all.filter(({ at, place }) => (7 * at + place) % pairsForEachTried === 0);

    test.each(tried)('with $option under $workload', async ({ option, workload, at }) => {
      const result = await verdictOf(system, workload, option, at % 2 === 0);
      expect(result.verdict, result.summary).toBe('valid');
    });
  },
);

test('a system that breaks its promise is invalid', async () => {
  const system = builtIn.systems['quorum-store']!;
  const option = { 'read-quorum': '1', 'write-quorum': '1' };
  expect(await verdictOf(system, 'register', option, false)).toMatchObject({
    verdict: 'invalid',
    kind: 'safety',
  });
});
