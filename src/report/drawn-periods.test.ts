import { describe, expect, test } from 'vitest';
import type { Period } from '../core/findings/period.ts';
import { drawnPeriods } from './drawn-periods.ts';
import { OperationSample, toShown } from './shown-operations.ts';

const entry = { process: 4, f: 'acquire', value: null } as const;

/** The operation that returned with entry 1, at this time in the report. */
function drawn(details: unknown, returnedNs = 2_000_000) {
  const sample = new OperationSample(new Set());
  const invoke = { ...entry, index: 0, timeNs: 0, type: 'invoke' } as const;
  sample.add(toShown([invoke, { ...entry, index: 1, timeNs: returnedNs, type: 'ok' }]));
  const finding = { type: 'held-by-two', kind: 'safety', summary: '', entries: [] } as const;
  return drawnPeriods({ ...finding, details }, sample.shown());
}

const endless: Period = { invokeIndex: 0, process: 4, description: 'held it', fromNs: 2e6 };
const period: Period = { ...endless, untilNs: 5e6 };

describe('times that a finding compares', () => {
  test('are drawn with the operations that they began with', () => {
    const one = { operation: 0, process: '4', description: 'held it', fromUs: 2000 };
    expect(drawn({ periods: [period, endless] })).toEqual({
      periods: [
        { ...one, untilUs: 5000 },
        { ...one, untilUs: undefined },
      ],
      periodsLeftOut: 0,
    });
  });

  test('are those of the report where the history had none, only an order', () => {
    const inOrder = { ...period, fromNs: 1, untilNs: 3 };
    expect(drawn({ periods: [inOrder] }, 1_000_000)!.periods).toMatchObject([
      { fromUs: 1000, untilUs: 3000 },
    ]);
  });

  test('are not drawn without a description', () => {
    const { description: _, ...others } = period;
    expect(drawn({ periods: [others] })).toBeUndefined();
  });

  test('are not looked for in other details', () => {
    expect(drawn({ periods: [{ fromNs: 'soon' }] })).toBeUndefined();
    expect(drawn(undefined)).toBeUndefined();
  });
});
