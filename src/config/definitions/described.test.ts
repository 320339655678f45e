import { expect, test } from 'vitest';
import { linearizable } from '../../../checkers/linearizability/checker.ts';
import { illegal } from '../../../checkers/linearizability/model.ts';
import type { OwnModel } from '../../../checkers/linearizability/own-model.ts';
import { changed } from './definition.fixture.ts';
import { systemsIn, workloadsIn } from './definitions.ts';

const workload = {
  operation: () => ({ f: 'add', value: 1 }),
  perform: () => undefined,
  checks: [{ checker: 'set-full' }],
};
const model: OwnModel<number, number> = {
  name: 'm',
  functions: [],
  initial: 0,
  call: () => 0,
  step: () => illegal,
};

const fileWith = (system: object, sums: object = {}) =>
  ({
    name: 'dsp.config.ts',
    path: 'dsp.config.ts',
    systems: { mine: changed({ ...system }) },
    workloads: { sums: { ...workload, ...sums } },
  }) as unknown as Parameters<typeof systemsIn>[0];

test('users describe what they define', () => {
  const options = { mode: { description: 'its mode', values: ['a'] } };
  const file = fileWith({ description: 'my kv', options }, { description: 'my sums' });
  expect(systemsIn(file, [])['mine']).toMatchObject({
    description: 'my kv',
    options: { mode: 'its mode: a' },
  });
  expect(workloadsIn(file, [])['sums']!.description).toBe('my sums');
  expect(linearizable({ ...model, description: 'my model' }).description).toContain(
    '(m: my model)',
  );
});

const says = { says: 'mine' };
const checks = [{ name: 'c', check: () => undefined, ...says }];

test.each([
  ['mine.says is not a field of a system', () => systemsIn(fileWith(says), [])],
  [
    'options.mode must be',
    () => systemsIn(fileWith({ options: { mode: { ...says, values: ['a'] } } }), []),
  ],
  ['sums.says is not a field of a workload', () => workloadsIn(fileWith({}, says), [])],
  ['checks.0.says is not a field of a checker', () => workloadsIn(fileWith({}, { checks }), [])],
  ['m.says is not a field of a model', () => linearizable({ ...model, ...says })],
])('another name for the description is an error: %s', (message, load) => {
  expect(load).toThrow(message);
});
