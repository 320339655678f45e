import { expect, test } from 'vitest';
import { nothing } from '../../core/generator/step.ts';
import { isClient, phaseProcess, type Entry } from '../../core/history/entry.ts';
import { ActionLog } from '../../core/history/performed-actions.ts';
import { classify } from '../../core/model/error-registry.ts';
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { seededRandom } from '../../core/random.ts';
import type { LinkActivity } from '../../core/seams/activity.ts';
import type { InspectionResult } from '../../core/seams/inspection.ts';
import { nsPerMs, nsPerSecond, sleep } from '../../core/time.ts';
import { Inspector } from '../../run/inspections/inspector.ts';
import { watchStillness, type IsStill } from '../../run/inspections/stillness.ts';
import { openInterpreter } from '../../run/interpreter/interpreter.ts';
import { VirtualClock } from '../../run/interpreter/virtual-clock.fixture.ts';
import { problemIn } from '../../run/sweeps/violations.ts';
import { SweepDriver } from '../../sweep/driver.ts';
import { actionLoad, loadNumber } from '../actions/load.ts';
import { calibrate, eased } from './calibration.ts';
import { SweepLoad } from './load.ts';

const service = { instances: 2, isVirtual: false };

test.each([
  [[4, 6], {}, [32, 100, 3000]],
  [[1000, 5000], {}, [8, 0.5, 50_000]],
  [[], {}, [32, 100, 3000]],
  [[5], { concurrency: 3, rateOpsPerSec: 0, operationTimeoutMs: 70 }, [3, 0, 70]],
])('derives the load from latencies of %j ms and the settings %j', (latencies, fixed, expected) => {
  const { clients, rateOpsPerSec, timeoutMs } = calibrate(latencies, fixed, service);
  expect([clients, rateOpsPerSec, timeoutMs]).toEqual(expected);
});

test('eases only the derived settings for a saturated service', () => {
  const settings = calibrate([5], {}, service);
  expect(eased(settings, {}, 2)).toMatchObject({ clients: 4, timeoutMs: 6000 });
  expect(eased(settings, { concurrency: 32, operationTimeoutMs: 3000 }, 2)).toEqual(settings);
});

test('uses each id once across steps, and starts a fault while requests are in flight', async () => {
  const clock = new VirtualClock();
  const random = seededRandom('1');
  const load = new SweepLoad(
    actionLoad({ actions: { buy: async () => {} } }, random),
    random,
    true,
  );
  const entries: Entry[] = [];
  const inFlight: number[] = [];
  const interpreter = openInterpreter({
    clientThreads: 32,
    nemeses: ['kill'],
    clock,
    originNs: 0,
    operationTimeoutMs: 1000,
    classify,
    openClient: async () => ({
      invoke: () => sleep(clock, 5 * nsPerMs).then(() => ({ type: 'ok', value: null }) as const),
      close: async () => {},
    }),
    async applyNemesis() {
      inFlight.push(interpreter.progress().inFlight);
      return { outcome: 'installed', evidence: {} };
    },
    record: (entry) => (entries.push(entry), load.note(entry)),
  });
  const settings = calibrate([5], {}, service);
  await clock.until(interpreter.interpret(load.calm(settings, 1)));
  const driver = new SweepDriver(nothing, random, (operation) => operation);
  const due = Promise.withResolvers<void>();
  const fault = due.promise
    .then(() => driver.perform('kill', 'start', {}))
    .then(() => driver.perform('kill', 'stop', null));
  const playing = driver.play(load.around(due.resolve, settings)).then(() => driver.end());
  await clock.until(Promise.all([interpreter.interpret(driver), fault, playing]));
  interpreter.setOperationTimeout(1);
  await clock.until(interpreter.interpret(load.burst(32)));
  const ids = entries
    .filter(({ process, type }) => isClient(process) && type === 'invoke')
    .map(({ value }) => value);
  expect(ids).toEqual(ids.map((_, at) => loadNumber(at)));
  expect(inFlight[0]).toBeGreaterThan(10);
  expect(interpreter.progress().info).toBe(32);
  expect(interpreter.progress().faults).toEqual({});
});

test.each([
  ['invariant', { failure: {} }, 'violation'],
  ['invariant', { failure: {}, unfinished: 'cut-short' }, undefined],
  ['sweep-leftover', { isCertain: true }, 'violation'],
  ['sweep-leftover', { isCertain: false }, undefined],
  ['node-exited', {}, 'crash'],
  ['node-exited', { outcome: 'restarted' }, undefined],
  ['workload-error', {}, 'mistake'],
])('classifies the mark %s %j as %s', (f, value, problem) => {
  expect(problemIn({ index: 0, timeNs: 0, process: phaseProcess, type: 'info', f, value })).toBe(
    problem,
  );
});

test('waits for missing effects only if they are new, and briefly in a still system', async () => {
  const clock = new VirtualClock();
  const plan = {
    nodes: ['n1'],
    options: {},
    recoveryBoundSeconds: 20,
    quietSeconds: 1,
    operationTimeoutMs: 1000,
  } as unknown as Plan;
  let result: InspectionResult;
  const inspector = new Inspector({
    plan,
    cluster: { clock, topology: topologyOf(plan) },
    inspections: [{ name: 'once.buy', underLoad: false, inspect: async () => result }],
    isVirtual: false,
    log: new ActionLog(),
    note() {},
    sink: undefined,
    signal: new AbortController().signal,
  });
  const step = async (missing: number, isStill?: IsStill) => {
    result = { state: 'late', problem: 'misses some', missing, record() {} };
    const startNs = clock.now();
    const { hasFailed } = await clock.until(inspector.afterStep(false, isStill));
    return [hasFailed, Math.floor((clock.now() - startNs) / nsPerSecond)];
  };
  expect(await step(1)).toEqual([true, 20]);
  expect(await step(1)).toEqual([false, 0]);
  expect(await step(2, async () => false)).toEqual([true, 20]);
  expect(await step(3, async () => true)).toEqual([true, 5]);
});

test.each([
  ['only inspections', 'postgresql', [5, 6, 6], true],
  ['background work', 'postgresql', [5, 6, 7], false],
  ['a cached response', 'postgresql', [5, 5, 5], false],
  ['keys that may expire', 'redis', [5, 6, 6], false],
])('judges the stillness of a link with %s', async (_, protocol, counts, expected) => {
  const isStill = watchStillness(async () => [
    { from: 'api', protocol, requests: counts.shift(), waiting: 0 } as LinkActivity,
  ]);
  await isStill('pause');
  await isStill('inspection', true);
  expect(await isStill('pause')).toBe(expected);
});
