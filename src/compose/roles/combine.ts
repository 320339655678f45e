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

/** A field replaces the role's, except that `environment` and `container` change single entries. */
export function overridden(role: RoleDefinition, changes: RoleDefinition): RoleDefinition {
  const { build, image, platform, ports, ...rest } = role;
  const keepsImage = changes.image === undefined && changes.build === undefined;
  return {
    ...rest,
    ...(keepsImage && platform !== undefined && { platform }),
    ...(changes.image === undefined && build && { build }),
    ...(changes.build === undefined && image !== undefined && { image }),
    ...(changes.job !== true && ports && { ports }),
    // Another command does not start the ready-made server.
    ...(changes.command && role.stepped && { prepare() {} }),
    ...changes,
    ...(changes.environment && { environment: entriesOf(role.environment, changes.environment) }),
    ...(changes.container && { container: entriesOf(role.container, changes.container) }),
  };
}

type OfNode<T> = T | ((node: RoleNode) => T);

const entriesOf =
  <T extends object>(base: OfNode<T> | undefined, changes: OfNode<T>) =>
  (node: RoleNode): T => ({ ...(base && valueFor(base, node)), ...valueFor(changes, node) });

export const valueFor = <T extends object>(given: OfNode<T>, node: RoleNode): T =>
  typeof given === 'function' ? given(node) : given;
