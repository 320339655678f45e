import { expect, test } from 'vitest';
import { type DspError, environmentError, usageError } from '../core/errors.ts';
import { SetUpTimeout, StartError } from '../core/host/start-error.ts';
import type { Plan } from '../core/model/plan.ts';
import { SimulatorRefusal } from '../simulator/simulator-refusal.ts';
import { isFailedStart, suggestProcesses } from './simulated-start.ts';

function hintOnSlowNetwork(error: DspError): string | undefined {
  const plan: Partial<Plan> = { seed: '1', options: { 'sim.latency-ms': '20-30' } };
  suggestProcesses(error, plan as Plan);
  return error.hint;
}

test('a slow network is blamed for a timeout, but not for an error that reads like one', () => {
  const silent = new StartError({ kind: 'no-operation-succeeded' }, 'nothing worked', {});
  expect(hintOnSlowNetwork(silent)).toContain('up to 30 ms');
  expect(hintOnSlowNetwork(new SetUpTimeout('too slow', 'wait'))).toContain('up to 30 ms');
  expect(hintOnSlowNetwork(environmentError('job failed: error within a transaction'))).toBe(
    'try --runtime process, to see whether only the simulator fails',
  );
});

test("of the usage errors, only the simulator's own count as a failed start", () => {
  expect(isFailedStart(new SimulatorRefusal('api has no program'), false)).toBe(true);
  expect(isFailedStart(usageError('init.sql is invalid'), false)).toBe(false);
});
