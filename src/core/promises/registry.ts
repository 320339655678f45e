/** Every promise by its name, and the questions that other layers ask about a system's promises. */
import { commandChecker } from '../model/command-load.ts';
import { isSurvivable, type PromiseName, type Promises } from '../model/promises.ts';
import type { OptionValues } from '../seams/node.ts';
import { calm } from './calm.ts';
import { catchUp } from './catch-up.ts';
import { hasAnyCheck } from './checks.ts';
import { clockSkewMsMax } from './clock-skew.ts';
import type { JudgingWorkload, PromiseDefinition } from './definition.ts';
import { delivery } from './delivery.ts';
import { durability } from './durability.ts';
import { failover } from './failover.ts';
import { isolation } from './isolation.ts';
import { partitions } from './partitions.ts';
import { reads } from './reads.ts';
import { stallSecondsMax } from './stalls.ts';
import { survivedFaults } from './survives.ts';
import { watches } from './watches.ts';

/** The fields of `promises`, except for the list `survives`. */
export const definitionsByField: Readonly<
  Record<Exclude<keyof Promises, 'survives'>, PromiseDefinition<unknown>>
> = {
  durability,
  partitions,
  failover,
  catchUp,
  reads,
  watches,
  isolation,
  delivery,
  clockSkewMsMax,
  stallSecondsMax,
  calm,
};

/** A violation is blamed on the first that it breaks, so the more specific ones come first. */
export const promiseDefinitions: Readonly<Record<PromiseName, PromiseDefinition<unknown>>> = {
  ...survivedFaults,
  ...definitionsByField,
};

/** One promise of a system. */
export interface StatedPromise {
  readonly name: PromiseName;
  readonly definition: PromiseDefinition<unknown>;
  readonly value: unknown;
}

/** In the order of their declaration. */
export function promisesIn({ survives = [], ...others }: Promises): StatedPromise[] {
  const named = Object.entries<unknown>(others).filter(([, value]) => value !== undefined);
  return [...named, ...survives.map((fault) => [fault, true] as const)].map(([key, value]) => {
    const name = key as PromiseName;
    return { name, definition: promiseDefinitions[name], value };
  });
}

export const isDisclaimed = ({ definition, value }: StatedPromise): boolean =>
  value === definition.disclaimer;

/**
 * Whether one of the workload's checks takes the promised value, and can fail for it. dsp cannot
 * know that of a project's own commands.
 */
export const isJudgedBy = ({ definition, value }: StatedPromise, workload: JudgingWorkload) =>
  !hasAnyCheck(workload, commandChecker) && (definition.isJudgedBy?.(workload, value) ?? true);

/** The promise as it is written in a configuration: `failover: { seconds: 30 }`. */
export const promiseText = ({ name, value }: Omit<StatedPromise, 'definition'>): string =>
  isSurvivable(name) ? `survives: ['${name}']` : `${name}: ${sourceOf(value)}`;

function sourceOf(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`;
  if (typeof value !== 'object' || value === null) return String(value);
  const pairs = Object.entries(value).map(([name, each]) => `${name}: ${sourceOf(each)}`);
  return `{ ${pairs.join(', ')} }`;
}

/** The options by which workloads choose their checks. */
export const optionsOfPromises = (promises: Promises): OptionValues =>
  Object.assign(
    {},
    ...promisesIn(promises).map(({ definition, value }) => definition.optionsOf?.(value)),
  );

/** The promises that these options of a workload state. */
export const promisesOfOptions = (options: OptionValues): Promises =>
  Object.fromEntries(
    Object.entries(definitionsByField)
      .map(([name, definition]) => [name, definition.fromOptions?.(options)])
      .filter(([, value]) => value !== undefined),
  );
