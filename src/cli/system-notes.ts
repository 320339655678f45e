/** Notes about the plans' systems, printed before the runs start. */
import type { ResolvedConfig } from '../config/resolve.ts';
import { fields } from '../core/data/fields.ts';
import type { Plan } from '../core/model/plan.ts';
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

/** A user who forgets to select their system could mistake the demo for it. */
export function demoNote(
  { config, file, given }: ResolvedConfig,
  flags: Readonly<Record<string, unknown>>,
): string[] {
  const [own] = Object.keys(fields(file?.systems));
  const isSelected = ['system', 'pattern', 'bug'].some(
    (setting) => flags[setting] !== undefined || given.settings.includes(setting),
  );
  if (own === undefined || isSelected) return [];
  return [
    `warning: this tests the demo ${config.system}, not ${own}: add system: '${own}' to ${file!.name}`,
  ];
}
