/** Combines role definitions: the members of a cluster, and a role with the user's changes. */
import type { PrepareContext, RoleNode } from '../../core/seams/role.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';

/** One role whose nodes keep the names, commands and environments of these members. */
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
    environment: (node) => valueFor(memberOf(node).environment ?? {}, node),
    container: (node) => valueFor(memberOf(node).container ?? {}, node),
  };
}

/**
 * Applies the user's changes. Each field replaces the role's, except that `environment` and
 * `container` are merged entry by entry.
 */
export function overridden(role: RoleDefinition, changes: RoleDefinition): RoleDefinition {
  const { build, image, platform, ports, ...rest } = role;
  const keepsImage = changes.image === undefined && changes.build === undefined;
  return {
    ...rest,
    ...(keepsImage && platform !== undefined && { platform }),
    ...(changes.image === undefined && build && { build }),
    ...(changes.build === undefined && image !== undefined && { image }),
    ...(changes.job !== true && ports && { ports }),
    // A custom command does not start the ready-made server, so nothing needs preparing.
    ...(changes.command && role.stepped && { prepare() {} }),
    ...changes,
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
