/**
 * Converts a checked definition of a user's workload into a `Workload` of the harness.
 *
 * Besides the load, a workload supplies operations that test whether the system works: a `trial` is
 * one operation of each kind, before the load and after healing, and `recovery` is an endless
 * stream of attempts after healing.
 */
import { operationsOnKeys, readEveryKey, recoveryKey } from '../../../workloads/objects.ts';
import type { Described } from '../../core/model/described.ts';
import { harnessError, usageError } from '../../core/errors.ts';
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { fromFunction } from '../../core/generator/operations.ts';
import { nothing } from '../../core/generator/step.ts';
import type { WorkloadDefinition } from './define-workload.ts';
import { isOwnChecker, customCheckerSpec } from './custom-checker-spec.ts';
import { trialFrom, unkeyedOffset } from './trial.ts';

/**
 * `configPath` identifies the definition in messages: `dsp.config.ts: workloads.set-add`. `system`
 * is the name of the only system that it runs on, if any.
 */
export function workloadFrom(
  configPath: string,
  name: string,
  system: string | undefined,
  definition: WorkloadDefinition,
): Workload {
  const { keyed = true, finalRead, checks } = definition;
  const readsEveryKey = keyed && finalRead !== undefined;
  if (definition.finalWrite !== undefined && !readsEveryKey)
    throw usageError(`${configPath}.finalWrite needs a keyed workload with finalRead`);
  const checked = (field: string, result: unknown) => {
    if (isOperation(result)) return result;
    throw harnessError(
      `${configPath}.${field} must return { f, value }, and returned ${JSON.stringify(result) ?? typeof result}`,
    );
  };
  const operation: WorkloadDefinition['operation'] = (random, n) =>
    checked('operation', definition.operation(random, n));
  return {
    ...commonWorkloadFields(configPath, name, system, definition),

    generator(context) {
      if (definition.generator !== undefined) return definition.generator(context);
      return keyed
        ? operationsOnKeys(context.random, operation)
        : fromFunction(context.random, operation);
    },

    recovery: ({ random, concurrency }, thread) =>
      fromFunction(random.fork(`recovery/${thread}`), (drawn, n) => {
        // Interleaves the threads' numbers, so that no two threads use the same one.
        const unique = n * concurrency + thread;
        return keyed
          ? { ...operation(drawn, unique), key: recoveryKey }
          : operation(drawn, unkeyedOffset + unique);
      }),

    trial: trialFrom({ ...definition, operation, ...checkedTrial(configPath, definition) }),
    // dsp cannot know the user's operations, so a trial may keep a lock that others wait for.
    trialsMayBlock: true,
    ...(keyed ? {} : { namesItsKeys: true }),
    // `refusalsMayLast` accepts that a healthy system rejects a kind of operation forever, as in
    // "sold out". That needs a custom checker: the operations of the built-in checkers have a known
    // meaning, in which it cannot happen.
    ...(checks.some(isOwnChecker) ? { refusalsMayLast: true } : {}),

    finalReads({ random }, keys): Generator {
      if (finalRead === undefined) return nothing;
      if (keyed) return readEveryKey(random, keys, finalRead);
      // Without keys, one operation reads everything. It is performed twice.
      return fromFunction(random, (_, n) => (n < 2 ? { f: finalRead, value: null } : undefined));
    },
    ...(readsEveryKey && { readsEveryKey, readOf: (key) => ({ f: finalRead, key, value: null }) }),
    ...(definition.finalWrite !== undefined && {
      finalWrite: (key, unique) => ({
        ...checked('finalWrite', definition.finalWrite?.(unique)),
        key,
      }),
    }),

    client:
      (_, session, context) =>
      async ({ f, key, value }, signal) =>
        definition.perform(
          session,
          { f, value, key: `${context?.keyPrefix ?? ''}${key ?? ''}` },
          signal,
        ),

    ...checksOf(name, checks),
  };
}

/** The fields that all workloads of a configuration file share, with or without actions. */
export const commonWorkloadFields = (
  configPath: string,
  name: string,
  system: string | undefined,
  definition: Described & Pick<WorkloadDefinition, 'options'>,
): Pick<Workload, 'name' | 'description' | 'options' | 'calls' | 'system'> => ({
  name,
  description: definition.description ?? `a workload of ${configPath.split(':')[0]}`,
  options: definition.options ?? {},
  calls: {},
  ...(system === undefined ? {} : { system }),
});

/** The checks as data for the plan, and the user-defined ones by their position. */
export const checksOf = (
  workload: string,
  checks: WorkloadDefinition['checks'],
): { checks: () => readonly CheckerSpec[]; ownCheckers: ReadonlyMap<number, OwnChecker> } => ({
  checks: () =>
    checks.map((check, index) =>
      isOwnChecker(check) ? customCheckerSpec({ workload, check: index, name: check.name }) : check,
    ),
  ownCheckers: new Map(
    checks.flatMap((check, index) => (isOwnChecker(check) ? [[index, check] as const] : [])),
  ),
});

/** Wraps the user's `trial`, if there is one, so that its result is validated. */
function checkedTrial(
  configPath: string,
  definition: WorkloadDefinition,
): Pick<WorkloadDefinition, 'trial'> {
  if (definition.trial === undefined) return {};
  return {
    trial(random, n) {
      const result: unknown = definition.trial?.(random, n);
      if (Array.isArray(result) && result.length > 0 && result.every(isOperation)) return result;
      throw harnessError(
        `${configPath}.trial must return a list of at least one { f, value }, and returned ${JSON.stringify(result) ?? typeof result}`,
      );
    },
  };
}

const isOperation = (value: unknown): value is { readonly f: string; readonly value: unknown } =>
  typeof value === 'object' && value !== null && 'f' in value && typeof value.f === 'string';
