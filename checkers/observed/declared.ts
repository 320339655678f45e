/** Selects the invariants that judge a user's system, from the patterns that it declares. */
import { observedInvariantsOf, patternNames } from '../../nodes/patterns/registry.ts';
import { fields } from '../../src/core/data/fields.ts';
import { namesIn } from '../../src/core/faults/fault-aim.ts';
import type { Invariant } from '../../src/core/seams/invariant.ts';
import type { DeclaredPatterns } from '../../src/core/seams/observed-invariant.ts';
import { judgedByGroup } from './by-group.ts';
import type { Discontinuity } from './discontinuities.ts';

/** For traces that come without a plan. */
export const allPatterns: DeclaredPatterns = { '': patternNames };

/** Reads the checker option `patterns`, which only the checks of a user's system have. */
export function declaredIn(options: unknown): DeclaredPatterns | undefined {
  const { patterns } = fields(options);
  if (patterns === undefined) return undefined;
  const byRole = Object.entries(fields(patterns));
  return Object.fromEntries(byRole.map(([role, names]) => [role, namesIn(names)]));
}

export function declaredInvariants(
  declared: DeclaredPatterns,
  discontinuities: readonly Discontinuity[],
): readonly Invariant[] {
  const listedRoles = Object.keys(declared);
  return observedInvariantsOf(Object.values(declared).flat()).map((invariant) => {
    const roles = listedRoles.filter((role) =>
      observedInvariantsOf(declared[role]!).includes(invariant),
    );
    return judgedByGroup(invariant, { roles, listedRoles, discontinuities });
  });
}

/** Of the declared patterns that share an invariant, the one that comes first in the registry. */
export function declaredPatternOf(name: string, declared: DeclaredPatterns): string | undefined {
  const names = new Set(Object.values(declared).flat());
  return patternNames
    .filter((pattern) => names.has(pattern))
    .find((pattern) => observedInvariantsOf([pattern]).some((each) => each.name === name));
}
