import { expect, test } from 'vitest';
import { workloads } from '../../../../workloads/registry.ts';
import type { Workload } from '../../../core/seams/workload.ts';
import { markedWrite } from './marked-write.ts';

const ok = (value: unknown) => ({ type: 'ok', value }) as const;

test('a write is recognised wherever a read has its value', () => {
  const write = markedWrite(workloads.set, 0)!;
  const { value } = write.operation;
  for (const read of [value, [1, value], { value, revision: 7 }, [['r', 'k', [value]]]])
    expect(write.isShownBy(ok(read))).toBe(true);
  expect(write.isShownBy({ type: 'info', value })).toBe(false);
});

test('neither an empty key nor another marked write is taken for it', () => {
  const other = markedWrite(workloads.register, 1)!.operation.value;
  for (const read of [null, undefined, [], other, { value: null, revision: 2e9 }])
    expect(markedWrite(workloads.register, 0)!.isShownBy(ok(read))).toBe(false);
});

test('a counter shows it by any amount', () => {
  const { isShownBy } = markedWrite(workloads.counter, 0)!;
  expect([null, 0, 1, 2].map((value) => isShownBy(ok(value)))).toEqual([false, false, true, true]);
});

test('a workload without a write of any key has none', () => {
  expect(markedWrite(workloads.bank as Workload, 0)).toBeUndefined();
  expect(markedWrite({ ...workloads.set, namesItsKeys: true }, 0)).toBeUndefined();
});
