/**
 * Combines role definitions: the members of a cluster, and a role with the user's changes. A role
 * describes a set of nodes of the same kind. Many of its fields may be a function of the node.
 */
import type { PrepareContext, RoleNode } from '../../core/seams/role.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { overriddenMembers } from './member-overrides.ts';

/**
 * Builds one role with a node for each member. `members` maps each Compose service's name, which
 * becomes the node's id, to its own role. Each node keeps its member's command, mounts, environment
 * and container settings; the other fields come from the first member.
 */
export function clusterRole(members: ReadonlyMap<string, RoleDefinition>): RoleDefinition {
  const all = [...members.values()];
  const memberOf = ({ id }: RoleNode): RoleDefinition => members.get(id) ?? all[0]!;
  return {
    ...all[0],
    count: [...members.keys()],
    ...(all.every(({ command }) => command) && {
      command: (node: RoleNode) => valueFor(memberOf(node).command!, node),
    }),
    ...(all.some(({ mounts }) => mounts) && {
      mounts: (id: string) => (members.get(id) ?? all[0]!).mounts?.(id) ?? [],
    }),
    ...(all.some((member) => 'prepare' in member) && {
      async prepare(context: PrepareContext) {
        for (const member of all) await member.prepare?.(context);
      },
    }),
    ...(all.every((member) => 'ready' in member) && {
      ready: (address, context) => (members.get(context.node) ?? all[0]!).ready!(address, context),
    }),
    environment: (node) => valueFor(memberOf(node).environment ?? {}, node),
    container: (node) => valueFor(memberOf(node).container ?? {}, node),
  };
}

/**
 * Applies the user's changes. Each field replaces the role's, except that `environment`,
 * `container` and `members` are merged entry by entry.
 */
export function overridden(
  name: string,
  role: RoleDefinition,
  changes: RoleDefinition,
): RoleDefinition {
  // Some of the role's fields are dropped if the changes contradict them: `image` and `build`
  // exclude each other, `platform` belongs to the original image, and a job has no ports.
  const { build, image, platform, ports, members: _, ...rest } = role;
  const keepsImage = changes.image === undefined && changes.build === undefined;
  return {
    ...rest,
    ...(keepsImage && platform !== undefined && { platform }),
    ...(changes.image === undefined && build && { build }),
    ...(changes.build === undefined && image !== undefined && { image }),
    ...(changes.job !== true && ports && { ports }),
    // A role with `stepped` is a ready-made database, whose `prepare` sets up the installed server.
    // A custom command does not start that server, so `prepare` is disabled.
    ...(changes.command && role.stepped && { prepare() {} }),
    ...changes,
    ...overriddenMembers(name, role, changes),
    ...(changes.environment && {
      environment: mergeEntries(role.environment, changes.environment),
    }),
    ...(changes.container && { container: mergeEntries(role.container, changes.container) }),
  };
}

type PerNode<T> = T | ((node: RoleNode) => T);

const mergeEntries =
  <T extends object>(base: PerNode<T> | undefined, changes: PerNode<T>) =>
  (node: RoleNode): T => ({ ...(base && valueFor(base, node)), ...valueFor(changes, node) });

export const valueFor = <T extends object>(value: PerNode<T>, node: RoleNode): T =>
  typeof value === 'function' ? value(node) : value;
