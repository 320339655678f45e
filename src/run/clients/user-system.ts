/** Wraps a user-defined system, to attribute errors to the user's code and collect them. */
import { environmentError, messageOf } from '../../core/errors.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { errorOriginOf } from '../../core/host/origin.ts';
import type { Role } from '../../core/seams/role.ts';
import type { System } from '../../core/seams/system.ts';
import { asUserCode } from '../../core/host/user-code.ts';
import { uncaughtErrors, type UncaughtErrors } from './uncaught-errors.ts';

/** The errors collected from the user's code. */
export interface UserCode {
  readonly errors: UncaughtErrors;
  /** The error of the last failed status request to each node. */
  readonly statusErrors: ReadonlyMap<NodeId, unknown>;
}

/** `log` writes a line to the run's log. */
export function userSystem(
  system: System,
  log: (line: string) => void,
): { readonly system: System; readonly userCode: UserCode } {
  const errors = uncaughtErrors(log);
  const statusErrors = new Map<NodeId, unknown>();
  const setUp = system.setUp?.bind(system);
  const setUpClient = system.setUpClient?.bind(system);
  const roles = Object.entries(system.roles).map(([name, role]) => {
    const owner = system.plannedRoles === undefined ? system.name : name;
    return [name, userRole(owner, role, { errors, statusErrors })] as const;
  });
  const wrapped: System = {
    ...system,
    ...(setUp && { setUp: (...args) => asUserCode(errors.sink, () => setUp(...args)) }),
    ...(setUpClient && {
      setUpClient: (...args) => asUserCode(errors.sink, () => setUpClient(...args)),
    }),
    roles: Object.fromEntries(roles),
  };
  return { system: wrapped, userCode: { errors, statusErrors } };
}

function userRole(
  name: string,
  role: Role,
  { errors, statusErrors }: UserCode & { readonly statusErrors: Map<NodeId, unknown> },
): Role {
  const { canBeSetUp, status, settled } = role;
  return {
    ...role,
    ...(canBeSetUp && {
      canBeSetUp: (...args) => asUserCode(errors.sink, () => canBeSetUp(...args)),
    }),
    async status(address, timeoutMs, node, ...rest) {
      try {
        return await asUserCode(errors.sink, () => status(address, timeoutMs, node, ...rest));
      } catch (thrown) {
        statusErrors.set(node, thrown);
        throw thrown;
      }
    },
    settled(statuses, nodes) {
      try {
        return asUserCode(errors.sink, () => settled(statuses, nodes));
      } catch (thrown) {
        const origin = errorOriginOf(thrown);
        throw environmentError(
          `${messageOf(thrown)}: settled of ${name} threw this`,
          origin && `thrown at ${origin}`,
          thrown,
        );
      }
    },
  };
}
