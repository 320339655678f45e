/**
 * Resolves the name of a role or a node in an option of a nemesis. A role is a group of nodes that
 * run the same program, such as `api` or `db`. Parameters named `option` are the option's name, for
 * error messages.
 */
import { usageError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import type { NemesisContext } from '../src/core/seams/nemesis.ts';
import type { RoleNodes } from '../src/core/model/topology.ts';
import { UnknownRoleError } from '../src/core/model/unknown-role.ts';

/** What the generator of a nemesis knows about the cluster. `topology` is absent without roles. */
export type ClusterLayout = Pick<NemesisContext, 'nodes' | 'topology'>;

/** The nodes that a name stands for. */
export interface TargetScope {
  /** Absent in a system without roles. */
  readonly role?: RoleNodes;
  readonly nodes: readonly NodeId[];
  /** The name is that of a node, and not of its role. */
  readonly isNode: boolean;
}

/** Returns undefined for an unknown name. Throws if the role or node allows no faults. */
export function scopeNamed(
  option: string,
  name: string,
  layout: ClusterLayout,
): TargetScope | undefined {
  const node = name as NodeId;
  if (layout.topology === undefined)
    return layout.nodes.includes(node) ? { nodes: [node], isNode: true } : undefined;
  const { roles } = layout.topology;
  const namedRole = roles.find((each) => each.name === name);
  const role = namedRole ?? roles.find(({ nodes }) => nodes.includes(node));
  if (role === undefined) return undefined;
  // `role.why` is set if the role allows faults, but not those of this nemesis.
  if (role.why !== undefined)
    throw usageError(`option ${option}: ${role.why}`, `valid: ${scopeNames(layout).join(', ')}`);
  if (role.job || !role.faults)
    throw usageError(
      `option ${option}: ${role.job ? `${name} is a job, which ends before the load` : `the role ${role.name} has faults: ${role.linkFaults ? "'links'" : false}`}`,
      `valid: ${scopeNames(layout).join(', ') || 'none'}`,
    );
  return { role, nodes: namedRole ? role.nodes : [node], isNode: namedRole === undefined };
}

/** Like `scopeNamed`, but throws on an unknown name. `alsoValid` adds suggestions to the hint. */
export function requireScope(
  option: string,
  name: string,
  layout: ClusterLayout,
  alsoValid: readonly string[] = [],
): TargetScope {
  const scope = scopeNamed(option, name, layout);
  if (scope !== undefined) return scope;
  throw new UnknownRoleError(
    [name],
    `option ${option}: ${name} is not known`,
    nearestHint(name, [...alsoValid, ...scopeNames(layout)]),
  );
}

/** The roles that allow faults, then their nodes. */
export const scopeNames = (layout: ClusterLayout): readonly string[] => [
  ...new Set([...faultRoles(layout).map(({ name }) => name), ...layout.nodes]),
];

/** The roles that allow faults. The list is empty in a system without roles. */
export const faultRoles = ({ topology }: ClusterLayout): readonly RoleNodes[] =>
  topology?.roles.filter(({ faults, job }) => faults && !job) ?? [];

/** The scopes that the option names, or else every role that allows faults. */
export function scopesOf(
  option: string,
  options: Readonly<Record<string, string>>,
  layout: ClusterLayout,
): readonly TargetScope[] {
  const named = options[option]?.split(',').map((name) => requireScope(option, name, layout));
  return named ?? allScopes(option, layout);
}

/** One scope for each role that allows faults, or all nodes in a system without roles. */
export function allScopes(option: string, layout: ClusterLayout): readonly TargetScope[] {
  if (layout.topology === undefined) return [{ nodes: layout.nodes, isNode: false }];
  const roles = faultRoles(layout);
  if (roles.length === 0)
    throw usageError(
      `--nemesis ${option.split('.')[0]} has nothing to target: every role has faults: false`,
      '--nemesis none',
    );
  return roles.map((role) => ({ role, nodes: role.nodes, isNode: false }));
}
