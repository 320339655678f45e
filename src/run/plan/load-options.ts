/** Options that change the load of any workload that allows it. */
import { loadKeys } from '../../../workloads/objects.ts';
import { usageError } from '../../core/errors.ts';
import type { System } from '../../core/seams/system.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { bindCalls } from '../clients/session-calls.ts';
import { wireOptions } from './wire-options.ts';

// The workloads own this name, and the layers above this one may not import them.
export { loadKeys };
export const valueBytes = 'load.value-bytes';
export const readOnlyPhases = 'load.read-only-phases';

/** The load options that apply to a workload with these calls, with their descriptions. */
export const loadOptionsOf = (workload: Workload, calls: object = {}): Record<string, string> => ({
  ...(storesOnly(Object.keys(calls)) && {
    [valueBytes]: 'pads what put and compare-and-set store to a string of this length',
  }),
  ...(workload.mayOmitWrites && {
    [readOnlyPhases]: 'true: the load has phases of 2 to 5 s without writes [false]',
  }),
  ...(workload.variesKeys && { [loadKeys]: 'how many keys are in use at a time' }),
  ...(workload.openRun && wireOptions),
});

export const loadOptionNames = (workload: Workload, system: System): readonly string[] =>
  Object.keys(loadOptionsOf(workload, bindCalls(workload, system)?.calls));

/**
 * Whether the workload only stores and reads single values, so that they can be padded. Any other
 * call, such as a scan, would return the padding.
 */
const storesOnly = (calls: readonly string[]): boolean =>
  calls.includes('put') && calls.every((call) => ['get', 'put', 'compare-and-set'].includes(call));

const valueBytesLimit = 2 ** 24;
const keysLimit = 10_000;

export function checkLoadOptions(options: Readonly<Record<string, string>>, system: System): void {
  const { [readOnlyPhases]: phases = 'false' } = options;
  const limits = { [valueBytes]: system.valueBytesMax ?? valueBytesLimit, [loadKeys]: keysLimit };
  for (const [name, max] of Object.entries(limits)) {
    const text = options[name] ?? '1';
    if (!/^[1-9]\d*$/.test(text) || Number(text) > max)
      throw usageError(`--option ${name} is "${text}", not a whole number from 1 to ${max}`);
  }
  if (phases !== 'true' && phases !== 'false')
    throw usageError(`--option ${readOnlyPhases} is "${phases}", not true or false`);
}
