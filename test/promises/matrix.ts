/** The cells of the matrix: each value of each promise, with each workload that may earn it. */
import { isSurvivable, type PromiseName, type Promises } from '../../src/core/model/promises.ts';
import {
  isJudgedBy,
  optionsOfPromises,
  promiseDefinitions,
  promiseText,
} from '../../src/core/promises/registry.ts';
import type { Workload } from '../../src/core/seams/workload.ts';
import { workloads } from '../../workloads/registry.ts';
import { storesOfPromises, type Stores } from './stores.ts';

export interface Row {
  readonly name: PromiseName;
  /** Such as `durability: 'kill'`. */
  readonly text: string;
  /** The name of the system that declares it. */
  readonly system: string;
  readonly declared: Promises;
  readonly workloads: readonly string[];
  readonly stores: Stores | undefined;
}

export const rows: readonly Row[] = Object.entries(promiseDefinitions).flatMap(
  ([key, definition]) =>
    definition.samples.map((value, index): Row => {
      const name = key as PromiseName;
      const text = promiseText({ name, value });
      const stores = storesOfPromises[text];
      const own: Promises = isSurvivable(name) ? { survives: [name] } : { [name]: value };
      const earns = (workload: Workload): boolean =>
        isJudgedBy(
          { name, definition, value },
          { name: workload.name, checks: workload.checks(optionsOfPromises(own)) },
        );
      return {
        name,
        text,
        system: `${name.toLowerCase()}-${index}`,
        declared: { ...stores?.besides, ...own },
        workloads: Object.values<Workload>(workloads)
          .filter(earns)
          .map((workload) => workload.name),
        stores,
      };
    }),
);
