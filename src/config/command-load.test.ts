import { expect, test } from 'vitest';
import type { LoadedConfig } from './load.ts';
import { type ConfigSources, type ResolvedConfig, resolveLoaded } from './resolve.ts';

function resolved(
  load: unknown,
  values: LoadedConfig['values'] = {},
  sources: Partial<ConfigSources> = {},
): ResolvedConfig {
  const file = { name: 'dsp.config.ts', path: '', values, load, systems: {}, workloads: {} };
  return resolveLoaded(file, { flags: {}, environment: {}, path: undefined, ...sources });
}

test('a load selects the sweep, and a command that repeats the run names it', () => {
  const { config, given } = resolved(['./stress', 'two words']);
  expect(config).toMatchObject({
    nemesis: ['sweep'],
    option: { 'sweep.command': "./stress 'two words'" },
  });
  expect(given).toEqual({ settings: ['nemesis', 'option'], options: ['sweep.command'] });
});

test("it keeps the file's faults and options", () => {
  const { config } = resolved('./stress', { nemesis: ['kill'], option: { keys: '2' } });
  expect(config.nemesis).toEqual(['kill']);
  expect(config.option).toEqual({ keys: '2', 'sweep.command': './stress' });
});

test('a command on the command line replaces it', () => {
  const flags = { option: ['sweep.command=./other'] };
  expect(resolved('./stress', {}, { flags }).config.option).toEqual({ 'sweep.command': './other' });
});

test.each([{ flags: { workload: ['register'] } }, { environment: { DSP_WORKLOAD: 'register' } }])(
  'the workload of %j replaces it, also when the run is repeated',
  (sources) => {
    const { config, given } = resolved('./stress', {}, sources);
    expect(config.option).toEqual({});
    expect(given.settings).toEqual(['workload']);
  },
);

test("the file's own workload does not", () => {
  expect(resolved('./stress', { workload: 'set' }).config.option).toHaveProperty(['sweep.command']);
});

test.each([[''], [[]], [['./stress', 1]], [{ command: './stress' }]])('%j is no load', (load) => {
  expect(() => resolved(load)).toThrow(/^dsp.config.ts: load is .* must be a command/);
});

test('a file cannot have two loads', () => {
  expect(() => resolved('./a', { option: { 'sweep.command': './b' } })).toThrow('two loads');
});
