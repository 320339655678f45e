/** The nemeses that a sweep has only for some patterns. Other systems need not survive them. */
import { nemeses, type NemesisName } from '../../../../nemeses/registry.ts';
import type { PatternName } from '../../../../nodes/patterns/registry.ts';
import type { Plan } from '../../../core/model/plan.ts';
import type { Nemesis } from '../../../core/seams/nemesis.ts';
import type { System } from '../../../core/seams/system.ts';
import { anyRoleFollows } from './declared.ts';

export const patternsOfFamily = {
  'disk-error': ['write-ahead-log', 'segmented-log'],
  // Gossip spreads whatever one node has read.
  'disk-damage': ['write-ahead-log', 'segmented-log', 'gossip-dissemination'],
  membership: ['fixed-partitions', 'key-range-partitions', 'gossip-dissemination'],
} as const satisfies Partial<Record<NemesisName, readonly PatternName[]>>;

export function familiesOfPatterns(system: System, plan: Pick<Plan, 'given'>): NemesisName[] {
  const hasCalls = ({ needsCalls = [] }: Nemesis): boolean =>
    needsCalls.every((call) => system.offers.includes(call));
  return (Object.keys(patternsOfFamily) as (keyof typeof patternsOfFamily)[])
    .filter((family) => hasCalls(nemeses[family]))
    .filter((family) =>
      anyRoleFollows(Object.keys(system.roles), system, plan, patternsOfFamily[family]),
    );
}
