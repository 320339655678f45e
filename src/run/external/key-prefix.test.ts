import { expect, test } from 'vitest';
import { workloads } from '../../../workloads/registry.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { workloadFrom } from '../../config/definitions/workload.ts';
import { whyNoPrefix, withKeyPrefix } from './key-prefix.ts';

const steps = (key: string) => [['r', key, null]];

test.each<[string, unknown[], unknown[], unknown, unknown]>([
  ['put', ['k', 'v'], ['Pk', 'v'], undefined, undefined],
  ['get', ['k'], ['Pk'], 'Pv', 'Pv'],
  ['next-id', ['signal'], ['signal'], 1, 1],
  [
    'scan',
    ['a', 'c', 0],
    ['Pa', 'Pc', 0],
    [
      ['Pb', 'Pv'],
      ['x', 1],
    ],
    [
      ['b', 'Pv'],
      ['x', 1],
    ],
  ],
  ['transact', [steps('k'), 0], [steps('Pk'), 0], steps('Pk'), steps('k')],
  [
    'transact-with-time',
    [steps('k'), 0],
    [steps('Pk'), 0],
    { time: 1, steps: steps('Pk') },
    { time: 1, steps: steps('k') },
  ],
  ['read-snapshot', [['a', 'b'], 1, 0], [['Pa', 'Pb'], 1, 0], 'r', 'r'],
])('only the session sees the prefix of %s', async (name, given, seen, returned, result) => {
  const calls: unknown[][] = [];
  const session = { [name]: async (...args: unknown[]) => (calls.push(args), returned) };
  const prefixed = withKeyPrefix(session, 'P') as typeof session;
  expect(await prefixed[name]!(...given)).toEqual(result);
  expect(calls).toEqual([seen]);
});

test('a custom workload gets its key with the prefix', async () => {
  const workload = workloadFrom('c.ts', 'w', undefined, {
    operation: () => ({ f: 'read', value: null }),
    perform: (_, { key }) => key,
    checks: [],
  });
  const perform = workload.client({}, {}, { keyPrefix: 'P' } as never) as (
    op: object,
  ) => Promise<unknown>;
  expect(await perform({ f: 'read', key: 7 })).toBe('P7');
});

test('of the workloads of stores, only watch can have no prefix', () => {
  const names = new Set('register set queue log lock bank snapshot scan watch'.split(' '));
  const refused = Object.values<Workload>(workloads)
    .filter(({ name }) => names.has(name))
    .filter((each) => whyNoPrefix(each, { offers: Object.keys(each.calls) } as unknown as System));
  expect(refused.map(({ name }) => name)).toEqual(['watch']);
});
