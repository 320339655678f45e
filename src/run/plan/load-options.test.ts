import { expect, test } from 'vitest';
import { configSchema } from '../../config/schema.ts';
import { settingsFromConfig } from '../../config/settings.ts';
import { isClient } from '../../core/history/entry.ts';
import { builtIn } from './definitions.ts';
import { makePlan } from './plan.ts';
import { simulate } from '../simulate.ts';

const planOf = (option: object, workload = 'register') => {
  const config = { runtime: 'sim', seed: '1', nemesis: [], nodes: 1, timeLimit: 10, rate: 30 };
  return makePlan(settingsFromConfig(configSchema.parse({ ...config, workload, option })), builtIn);
};

test('a read-only phase has reads and no writes, and writes go on after it', async () => {
  const { entries } = (await simulate(planOf({ 'load.read-only-phases': 'true' }), builtIn))
    .history;
  const loadNs = entries.find(({ f }) => f === 'load')!.timeNs;
  const between = (from: number, to: number) =>
    entries
      .filter(({ process, type }) => isClient(process) && type === 'invoke')
      .filter(({ timeNs }) => timeNs > loadNs + from * 1e9 && timeNs < loadNs + to * 1e9)
      .map(({ f }) => f);
  expect(new Set(between(6, 8))).toEqual(new Set(['read']));
  expect(between(0, 3)).toContain('write');
  expect(between(8, 10)).toContain('write');
});

test('values that the system or the workload cannot take are refused', () => {
  expect(() => planOf({ 'load.value-bytes': '5000' })).toThrow('from 1 to 4096');
  expect(() => planOf({ 'load.read-only-phases': 'yes' })).toThrow('not true or false');
  expect(() => planOf({ 'load.read-only-phases': 'true' }, 'lock')).toThrow('not an option');
});
