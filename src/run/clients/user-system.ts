/** Wraps a system that a user defines: its code is marked as a user's, and its errors are kept. */
import { environmentError, messageOf } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { originOf } from '../../core/host/origin.ts';
import type { Role } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { asUserCode } from '../../core/host/user-code.ts';
import { uncaughtErrors, type UncaughtErrors } from './uncaught-errors.ts';

/** What the run knows about the user's code. */
export interface UserCode {
  readonly errors: UncaughtErrors;
  /** The error of the last failed status request to each node. */
  readonly unanswered: ReadonlyMap<NodeId, unknown>;
}

/** `say` writes a line to the run's log. */
export function userSystem(
  system: System,
  say: (line: string) => void,
): { readonly system: System; readonly ofUser: UserCode } {
  const errors = uncaughtErrors(say);
  const unanswered = new Map<NodeId, unknown>();
  const setUp = system.setUp?.bind(system);
  const roles = Object.entries(system.roles).map(([name, role]) => {
    const owner = system.plannedRoles === undefined ? system.name : name;
    return [name, userRole(owner, role, { errors, unanswered })] as const;
  });
  const asked: System = {
    ...system,
    ...(setUp && { setUp: (...given) => asUserCode(errors.sink, () => setUp(...given)) }),
    roles: Object.fromEntries(roles),
  };
  return { system: asked, ofUser: { errors, unanswered } };
}

function userRole(
  name: string,
  role: Role,
  { errors, unanswered }: UserCode & { readonly unanswered: Map<NodeId, unknown> },
): Role {
  const { canBeSetUp, status, settled } = role;
  return {
    ...role,
    ...(canBeSetUp && {
      canBeSetUp: (...given) => asUserCode(errors.sink, () => canBeSetUp(...given)),
    }),
    async status(address, timeoutMs, node, options) {
      try {
        return await asUserCode(errors.sink, () => status(address, timeoutMs, node, options));
      } catch (thrown) {
        unanswered.set(node, thrown);
        throw thrown;
      }
    },
    settled(statuses, nodes) {
      try {
        return asUserCode(errors.sink, () => settled(statuses, nodes));
      } catch (thrown) {
        const origin = originOf(thrown);
        throw environmentError(
          `${messageOf(thrown)}: settled of ${name} threw this`,
          origin && `thrown at ${origin}`,
          thrown,
        );
      }
    },
  };
}
