/** Converts a checked definition of a user's workload into a workload of the harness. */
import { operationsOnKeys, readEveryKey, recoveryKey } from '../../../workloads/objects.ts';
import { type Described, descriptionOf } from '../../core/model/described.ts';
import { harnessError } from '../../core/errors.ts';
import type { CheckerSpec, OwnChecker } from '../../core/seams/checker.ts';
import type { Generator } from '../../core/seams/generator.ts';
import type { Workload } from '../../core/seams/workload.ts';
import { fromFunction } from '../../core/generator/operations.ts';
import { nothing } from '../../core/generator/step.ts';
import type { WorkloadDefinition } from './define-workload.ts';
import { isOwnChecker, specOfOwn } from './own-spec.ts';
import { trialFrom, unkeyedOffset } from './trial.ts';

/**
 * `place` identifies the definition in messages: `dsp.config.ts: workloads.set-add`. `system` is
 * the name of the only system that it runs on, if any.
 */
export function workloadFrom(
  place: string,
  name: string,
  system: string | undefined,
  definition: WorkloadDefinition,
): Workload {
  const { keyed = true, finalRead, checks } = definition;
  const operation: WorkloadDefinition['operation'] = (random, n) => {
    const made: unknown = definition.operation(random, n);
    if (isOperation(made)) return made;
    throw harnessError(
      `${place}.operation must return { f, value }, and returned ${JSON.stringify(made) ?? typeof made}`,
    );
  };
  return {
    ...namedAs(place, name, system, definition),

    generator(context) {
      if (definition.generator !== undefined) return definition.generator(context);
      return keyed
        ? operationsOnKeys(context.random, operation)
        : fromFunction(context.random, operation);
    },

    recovery: ({ random, concurrency }, thread) =>
      fromFunction(random.fork(`recovery/${thread}`), (drawn, n) => {
        const unique = n * concurrency + thread;
        return keyed
          ? { ...operation(drawn, unique), key: recoveryKey }
          : operation(drawn, unkeyedOffset + unique);
      }),

    trial: trialFrom({ ...definition, operation, ...checkedTrial(place, definition) }),
    trialsMayBlock: true,
    ...(keyed ? {} : { namesItsKeys: true }),
    // The operations of dsp's checkers have a known meaning, which has no such refusals.
    ...(checks.some(isOwnChecker) ? { refusalsMayLast: true } : {}),

    finalReads({ random }, keys): Generator {
      if (finalRead === undefined) return nothing;
      if (keyed) return readEveryKey(random, keys, finalRead);
      return fromFunction(random, (_, n) => (n < 2 ? { f: finalRead, value: null } : undefined));
    },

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

/** What every workload of a configuration file has. */
export const namedAs = (
  place: string,
  name: string,
  system: string | undefined,
  definition: Described & Pick<WorkloadDefinition, 'options'>,
): Pick<Workload, 'name' | 'description' | 'options' | 'calls' | 'system'> => ({
  name,
  description: descriptionOf(definition) ?? `a workload of ${place.split(':')[0]}`,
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
    checks.map((check, at) =>
      isOwnChecker(check) ? specOfOwn({ workload, check: at, name: check.name }) : check,
    ),
  ownCheckers: new Map(
    checks.flatMap((check, at) => (isOwnChecker(check) ? [[at, check] as const] : [])),
  ),
});

function checkedTrial(
  place: string,
  definition: WorkloadDefinition,
): Pick<WorkloadDefinition, 'trial'> {
  if (definition.trial === undefined) return {};
  return {
    trial(random, n) {
      const made: unknown = definition.trial?.(random, n);
      if (Array.isArray(made) && made.length > 0 && made.every(isOperation)) return made;
      throw harnessError(
        `${place}.trial must return a list of at least one { f, value }, and returned ${JSON.stringify(made) ?? typeof made}`,
      );
    },
  };
}

const isOperation = (made: unknown): made is { readonly f: string; readonly value: unknown } =>
  typeof made === 'object' && made !== null && 'f' in made && typeof made.f === 'string';
