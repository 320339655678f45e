/** Reads which damage a system survives, from its roles and from `sweep.survives`. */
import { fileDamages, type SurvivableDamage } from '../../../core/faults/disk-damage.ts';
import { usesEnv } from '../../../core/model/roles.ts';
import { declaredRolesIn } from '../../../core/model/seen-traffic.ts';
import type { ResolvedPlan } from '../../../run/plan/resolved-plan.ts';

type Swept = Pick<ResolvedPlan, 'system' | 'sweep' | 'runtime'>;

export const hasRealServers = ({ system, runtime }: Swept): boolean =>
  !runtime.isVirtual && !usesEnv(system);

/** A joint role survives what all of its parts do. */
export const survives = (
  { system, sweep }: Swept,
  roleName: string,
  damage: SurvivableDamage,
): boolean =>
  sweep?.survives?.includes(damage) === true ||
  declaredRolesIn(roleName).every((name) => system.roles[name]?.survives?.includes(damage));

export const damagesFiles = (swept: Swept): boolean =>
  hasRealServers(swept) &&
  Object.keys(swept.system.roles).some((name) =>
    fileDamages.some((damage) => survives(swept, name, damage)),
  );
