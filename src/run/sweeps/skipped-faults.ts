/** Which roles must survive a fault, given the words of `sweep.skip`. */
import { stepName } from '../../core/model/step-id.ts';
import type { RoleNodes } from '../../core/model/topology.ts';
import { declaredRolesIn } from '../../core/model/seen-traffic.ts';

/** A fault of one nemesis, as a part of a step. */
export interface BasicFault {
  readonly family: string;
  readonly target: string;
  /** Undefined if it hits every role. */
  readonly role: RoleNodes | undefined;
}

/** Its own name, and then those of its parts if it is a joint role. */
export const namesOf = ({ name }: RoleNodes): string[] => [
  ...new Set([name, ...declaredRolesIn(name)]),
];

/** Of the roles that the fault would hit, those for which the user has not skipped it. */
export function rolesAllowing(
  { family, target, role }: BasicFault,
  skip: readonly string[],
  roles: readonly RoleNodes[],
): RoleNodes[] {
  return (role ? [role] : roles).filter((each) => {
    const scopes = [[], ...namesOf(each).map((name) => [name])];
    const words = scopes.flatMap((scope) => [
      stepName(family, ...scope),
      stepName(family, ...scope, target),
    ]);
    return !words.some((word) => skip.includes(word));
  });
}
