/** The faults that a system has not promised to survive, as words of `sweep.skip`. */
import type { Promises } from '../../core/model/promises.ts';
import { promisesIn, promiseText, type StatedPromise } from '../../core/promises/registry.ts';
import type { CheckerSpec } from '../../core/seams/checker.ts';
import type { SweepSettings } from '../plan/sweep-settings.ts';

/** `checksOf` gives the checks of the run's workload. */
export function withinPromises(
  settings: SweepSettings,
  declared: Promises | undefined,
  checksOf: () => readonly CheckerSpec[],
): SweepSettings {
  if (declared === undefined) return settings;
  const unpromised = Object.fromEntries(
    promisesIn(declared).flatMap((promise) => {
      const words = promise.definition.unpromisedFaults?.(promise.value, checksOf) ?? [];
      return words.map((word) => [word, beyondPromise(promise)]);
    }),
  );
  return {
    ...settings,
    unpromised,
    skip: [...(settings.skip ?? []), ...Object.keys(unpromised)],
    survives: [...(settings.survives ?? []), ...(declared.survives ?? [])],
  };
}

export const beyondPromise = (promise: Pick<StatedPromise, 'name' | 'value'>): string =>
  `not promised (${promiseText(promise)})`;
