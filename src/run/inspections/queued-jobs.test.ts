import { expect, test } from 'vitest';
import type { InspectionEnding } from '../../core/model/action-marks.ts';
import { ActionLog } from '../../core/history/performed-actions.ts';
import type { Plan } from '../../core/model/plan.ts';
import { topologyOf } from '../../core/model/topology.ts';
import type { InspectionResult } from '../../core/seams/inspection.ts';
import { nsPerSecond } from '../../core/time.ts';
import { VirtualClock } from '../interpreter/virtual-clock.fixture.ts';
import { Inspector } from './inspector.ts';
import type { JobQueues } from './job-queues.ts';

const plan = {
  nodes: ['n1'],
  options: {},
  recoveryBoundSeconds: 20,
  quietSeconds: 1,
  operationTimeoutMs: 1000,
} as unknown as Plan;

/** `cures` says for each remedy whether it makes the jobs run. */
function service(diagnosis: Awaited<ReturnType<JobQueues['diagnose']>>, cures: boolean[] = []) {
  const clock = new VirtualClock();
  const state = { missing: 1, applied: 0, last: {} as InspectionEnding };
  const record = (_note: unknown, ending: InspectionEnding): void => void (state.last = ending);
  const inspect = async (): Promise<InspectionResult> =>
    state.missing === 0
      ? { state: 'holds', record }
      : { state: 'late', problem: 'misses some', missing: state.missing, record };
  const inspector = new Inspector({
    plan,
    cluster: { clock, topology: topologyOf(plan) },
    inspections: [{ name: 'once.order', underLoad: false, inspect }],
    isVirtual: false,
    log: new ActionLog(),
    note() {},
    sink: undefined,
    signal: new AbortController().signal,
  });
  const remedies = cures.map((isCure) => ({
    description: 'tried something',
    async apply() {
      state.applied += 1;
      if (isCure) state.missing = 0;
    },
  }));
  inspector.queues = {
    diagnose: async () => diagnosis,
    remedies: () => remedies,
    async afterRemedies() {},
  };
  const step = async (): Promise<[hasFailed: boolean, seconds: number]> => {
    const startNs = clock.now();
    const { hasFailed } = await clock.until(inspector.afterStep(false));
    return [hasFailed, Math.floor((clock.now() - startNs) / nsPerSecond)];
  };
  return { state, step, end: () => clock.until(inspector.afterHealing()) };
}

test('an effect without a job is lost after the bound', async () => {
  expect(await service(undefined).step()).toEqual([true, 20]);
});

test('a queue that does no work gets the whole patience, once', async () => {
  expect(await service('stalled').step()).toEqual([true, 111]);
});

test('later steps wait for queued jobs only if there are more of them', async () => {
  const { state, step } = service('queued');
  expect(await step()).toEqual([false, 20]);
  expect(await step()).toEqual([false, 0]);
  expect(state.last).toEqual({ unfinished: 'queued' });
  state.missing = 2;
  expect(await step()).toEqual([false, 20]);
});

test.each([
  ['the first remedy makes them run', [true, true], 1, {}],
  ['only the second does', [false, true], 2, {}],
  ['they are lost if none does', [false, false], 2, { isAfterJump: true }],
  ['they are still queued if dsp has no remedy', [], 0, { unfinished: 'queued' }],
])('at the end of a sweep with queued jobs, %s', async (_title, cures, applied, ending) => {
  const { state, step, end } = service('queued', cures);
  await step();
  await end();
  expect([state.applied, state.last]).toEqual([applied, ending]);
});
