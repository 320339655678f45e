import { expect, test } from 'vitest';
import { judged, verdictOf } from './reference.fixture.ts';

const call = (process: number, f: string, input: string, outcome = 'ok', output = input) => [
  `${process} invoke ${f} ${input}`,
  `${process} ${outcome} ${f} ${output}`,
];
const read = (output: string, f = 'read', input = 'null') => call(1, f, input, 'ok', output);
const transfer = call(0, 'transfer', '{"from":0,"to":1,"amount":1}');
const rows = '["a","z"]';

/** A checker, a history in which it has nothing to judge, and a similar one in which it has. */
const cases: readonly (readonly [string, readonly string[][], readonly string[][]])[] = [
  ...['set', 'set-full'].flatMap((checker) => {
    const tested = [call(0, 'add', '1'), read('[1]')];
    return [
      [checker, [call(0, 'add', '1', 'fail'), read('[]')], tested],
      [checker, [call(0, 'add', '1', 'info'), read('[1]')], tested],
      [checker, [read('[]'), call(0, 'add', '1')], tested],
    ] as const;
  }),
  ['counter', [call(0, 'add', '1', 'info'), read('1')], [call(0, 'add', '1'), read('1')]],
  ['counter', [read('0'), call(0, 'add', '1')], [call(0, 'add', '1'), read('1')]],
  ['unique-ids', [read('1', 'generate')], [read('1', 'generate'), read('2', 'generate')]],
  [
    'total-queue',
    [call(0, 'enqueue', '1'), call(2, 'dequeue', 'null', 'info'), read('[]', 'drain')],
    [call(0, 'enqueue', '1'), read('[1]', 'drain')],
  ],
  ['bank', [read('[5,5]'), read('[5,5]'), transfer], [read('[5,5]'), transfer, read('[4,6]')]],
  ['bank', [transfer, read('[4,6]')], [read('[5,5]'), transfer, read('[4,6]')]],
  [
    'lock',
    [read('true', 'acquire')],
    [read('true', 'acquire'), call(0, 'acquire', 'null', 'fail')],
  ],
  ...['causal', 'sequential', 'session-guarantees'].flatMap((checker) => {
    const tested = [call(0, 'write', '1', 'info'), read('1')];
    return [
      [checker, [call(0, 'write', '1', 'info'), read('null')], tested],
      [checker, [read('null'), call(0, 'write', '1')], tested],
    ] as const;
  }),
  [
    'snapshots',
    [call(0, 'write', '1', 'info'), read('[5,[null]]')],
    [call(0, 'write', '1'), read('[5,[1]]')],
  ],
  [
    'scans',
    [call(0, 'write', '["b",1]', 'info'), read('[]', 'scan', rows)],
    [call(0, 'write', '["b",1]'), read('[["b",1]]', 'scan', rows)],
  ],
  [
    'external-times',
    [call(0, 'txn', '[["w","x",1]]', 'info'), read('[5,[["r","x",null]]]', 'txn')],
    [call(0, 'txn', '[["w","x",1]]', 'info'), read('[5,[["r","x",1]]]', 'txn')],
  ],
];

test.each(cases)(
  '%s is not valid if it has nothing to judge: %j',
  async (checker, idle, tested) => {
    expect(await verdictOf(checker, idle.flat())).toBe('unknown (vacuous)');
    expect(await verdictOf(checker, tested.flat())).toBe('valid');
  },
);

test('siblings has nothing to judge if no write was acknowledged or read', async () => {
  const lines = [...call(0, 'write', '1', 'info'), ...read('[]')];
  expect((await judged('siblings', lines)).summary).toBe('no write was acknowledged or read');
});

test.each([
  ['set', '[7]'],
  ['set-full', '[7]'],
  ['counter', '7'],
  ['causal', '7'],
])('%s reports a violation even if no write was acknowledged', async (checker, output) => {
  expect(await verdictOf(checker, read(output))).toMatch(/^invalid/);
});
