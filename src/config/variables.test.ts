import { expect, test } from 'vitest';
import { loadSecondsMax, refuseUnknownVariables } from './variables.ts';

test.each([
  ['DSP_TIMELIMIT', /did you mean DSP_TIME_LIMIT\?/],
  ['DSP_NODS', /did you mean DSP_NODES\?/],
  ['DSP_DATABASE_PASSWORD', /names that begin with DSP_ are reserved/],
])('%s is refused', (name, hint) => {
  const refused = () => refuseUnknownVariables({ [name]: '1' });
  expect(refused).toThrow(`unknown variable ${name}`);
  expect(refused).toThrow(
    expect.objectContaining({ code: 'usage', hint: expect.stringMatching(hint) as unknown }),
  );
});

test('settings, internal variables, empty values and unrelated names are accepted', () => {
  const environment = {
    DSP_TIME_LIMIT: '3',
    DSP_LOAD_SECONDS_MAX: '60',
    DSP_TEST_SIZE: '1',
    DSP_NODE: '{}',
    DSP_TIMELIMIT: '',
    DSPS: '1',
  };
  expect(() => refuseUnknownVariables(environment)).not.toThrow();
});

test('the time to load a configuration is a number of seconds above 0', () => {
  expect(loadSecondsMax({})).toBe(30);
  expect(loadSecondsMax({ DSP_LOAD_SECONDS_MAX: '0.5' })).toBe(0.5);
  for (const text of ['0', 'x', '1e9'])
    expect(() => loadSecondsMax({ DSP_LOAD_SECONDS_MAX: text })).toThrow(/must be a number/);
});
