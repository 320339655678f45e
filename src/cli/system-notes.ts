/** Notes about the plans' systems, printed before the runs start. */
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
