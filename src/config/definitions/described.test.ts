import { expect, test } from 'vitest';
import { linearizable } from '../../../checkers/linearizability/checker.ts';
import { illegal } from '../../../checkers/linearizability/model.ts';
import { withSays } from '../../core/model/described.ts';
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

test.each(['description', 'says'])('users describe what they define with %s', (field) => {
  const file = {
    name: 'dsp.config.ts',
    path: 'dsp.config.ts',
    systems: {
      mine: changed({
        [field]: 'my kv',
        options: { mode: { [field]: 'its mode', values: ['a'] } },
      }),
    },
    workloads: { sums: { ...workload, [field]: 'my sums' } },
  } as unknown as Parameters<typeof systemsIn>[0];
  expect(systemsIn(file, [])['mine']).toMatchObject({
    description: 'my kv',
    options: { mode: 'its mode: a' },
  });
  expect(workloadsIn(file, [])['sums']!.description).toBe('my sums');
  expect(linearizable({ ...model, [field]: 'my model' }).description).toContain('(m: my model)');
});

test('another name is an unknown field', () => {
  const file = {
    name: 'dsp.config.ts',
    path: 'dsp.config.ts',
    systems: { mine: changed({ tells: 'my kv' }) },
  };
  expect(() => systemsIn(file as unknown as Parameters<typeof systemsIn>[0], [])).toThrow(
    'systems.mine.tells is not a field of a system',
  );
});

test('JSON has the description under both names', () => {
  expect(withSays({ name: 'mine', description: 'my kv' })).toEqual({
    name: 'mine',
    description: 'my kv',
    says: 'my kv',
  });
});
