/** Notes about the plans' systems, printed before the runs start. */
import type { ResolvedConfig } from '../config/resolve.ts';
import { fields } from '../core/data/fields.ts';
import { modeNameOf } from '../core/model/mode-traits.ts';
import type { Plan } from '../core/model/plan.ts';
import { promisesIn, promiseText } from '../core/promises/registry.ts';
import type { RuntimeName } from '../core/seams/role.ts';
import type { Definitions } from '../run/plan/definitions.ts';

export function systemNotes(
  plans: readonly Pick<Plan, 'system' | 'runtime'>[],
  { systems }: Definitions,
): string[] {
  const notes = plans.flatMap(
    ({ system, runtime }) => systems[system]?.notes?.(runtime as RuntimeName) ?? [],
  );
  return [...new Set(notes)];
}

/** Warns if the configuration defines a system but selects none, so the demo is tested instead. */
export function demoWarningOf(
  { config, file, given }: ResolvedConfig,
  flags: Readonly<Record<string, unknown>>,
): string | undefined {
  const [userSystem] = Object.keys(fields(file?.systems));
  const isSelected = ['system', 'pattern', 'bug'].some(
    (setting) => flags[setting] !== undefined || given.settings.includes(setting),
  );
  if (userSystem === undefined || isSelected) return undefined;
  return `this tests the demo ${config.system}, not ${userSystem}: add system: '${userSystem}' to ${file!.name}`;
}

/** A sweep lists its assumptions with their results instead. */
export function assumptionNotes(plan: Plan): string[] {
  if (plan.promises === undefined || modeNameOf(plan) === 'sweep') return [];
  const { values, origins } = plan.promises;
  const assumed = promisesIn(values).filter(
    ({ name, definition }) => origins[name] === 'assumed' && !definition.isOnlyForSweeps,
  );
  if (assumed.length === 0) return [];
  return [`assuming promises: { ${assumed.map(promiseText).join(', ')} }`];
}
