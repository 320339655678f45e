/** The roles of a system's definition: checked against each other, and as a plan records them. */
import { usageError } from '../../core/errors.ts';
import { clientsHost } from '../../core/model/ids.ts';
import { nearestHint } from '../../core/text/nearest.ts';
import { type PlannedRole, roleNameForm, topologyOf } from '../../core/model/topology.ts';
import { rolesFromCompose, type ComposeRoles } from '../../compose/roles/compose-roles.ts';
import type { RoleDefinition } from './define-role.ts';
import type { RolesDefinition } from './define-system.ts';
import { checkedRole, checkRoleFields } from './system-schema.ts';

export type RoleDefinitions = Readonly<Record<string, RoleDefinition>>;

/**
 * Throws a usage error that names the field. `place` is `dsp.config.ts: systems.shop`, and `folder`
 * is that file's.
 */
export function rolesOf(
  place: string,
  { compose, roles: given = {} }: RolesDefinition,
  folder: string,
  followsImages = true,
): Pick<ComposeRoles, 'roles'> & Partial<ComposeRoles> {
  if (compose === undefined) return { roles: checkedRoles(place, given) };
  for (const [name, role] of Object.entries(given)) checkRoleFields(`${place}.roles.${name}`, role);
  const { roles, ...rest } = rolesFromCompose(compose, given, folder, followsImages);
  return { roles: checkedRoles(place, roles), ...rest };
}

function checkedRoles(place: string, roles: RoleDefinitions): RoleDefinitions {
  if (Object.keys(roles).length === 0) throw usageError(`${place}.roles must have a role`);
  for (const [name, role] of Object.entries(roles)) {
    checkedRole(`${place}.roles.${name}`, role);
    for (const other of role.dependsOn ?? [])
      refuseUnknown(`${place}.roles.${name}.dependsOn`, other, roles);
  }
  refuseCycles(place, roles);
  return roles;
}

export function plannedRoles(
  place: string,
  roles: RoleDefinitions,
  clients: RolesDefinition['clients'],
): readonly PlannedRole[] {
  const serving = clientRoles(place, roles, clients);
  const planned = Object.entries(roles).map(([name, role]) =>
    plannedRole(name, role, serving.includes(name)),
  );
  refuseBadNames(place, roles, planned);
  return planned;
}

function plannedRole(name: string, role: RoleDefinition, servesClients: boolean): PlannedRole {
  const { addresses, ports, faults = true, job = false } = role;
  const count = addresses ? Object.keys(addresses) : (role.count ?? 1);
  const listens = ports !== undefined;
  const hasPeers = ports?.peers?.length !== 0;
  const isReplicated = hasPeers && (ports?.peers !== undefined || role.status !== undefined);
  return {
    name,
    count,
    listens,
    hasPeers: hasPeers && addresses === undefined,
    ...(isReplicated && { replicated: true }),
    ...(addresses && { external: true }),
    ...(role.next !== undefined && { upgradable: true }),
    servesClients,
    faults: faults === true,
    ...(faults === 'links' && { linkFaults: true }),
    job,
  };
}

function refuseUnknown(field: string, name: string, roles: RoleDefinitions): void {
  if (!Object.hasOwn(roles, name))
    throw usageError(`${field}: ${name} is not a role`, nearestHint(name, Object.keys(roles)));
}

function refuseCycles(place: string, roles: RoleDefinitions): void {
  const acyclic = new Set<string>();
  const visit = (name: string, path: readonly string[]): void => {
    if (acyclic.has(name)) return;
    if (path.includes(name)) {
      const cycle = [...path.slice(path.indexOf(name)), name].join(' → ');
      throw usageError(`${place}: dependsOn has a cycle: ${cycle}`, 'remove one of them');
    }
    for (const other of roles[name]!.dependsOn ?? []) visit(other, [...path, name]);
    acyclic.add(name);
  };
  for (const name of Object.keys(roles)) visit(name, []);
}

/**
 * By default the roles with ports on which no other role depends. If every one is depended on, as
 * an API is by its worker, only other roles with ports count.
 */
function clientRoles(
  place: string,
  roles: RoleDefinitions,
  clients: RolesDefinition['clients'],
): readonly string[] {
  const listening = Object.keys(roles).filter((name) => roles[name]!.ports && !roles[name]!.job);
  if (listening.length === 0)
    throw usageError(`${place} has no role that clients can use`, 'give one ports: { client }');
  if (clients !== undefined) {
    const named = [clients].flat();
    for (const name of named) {
      refuseUnknown(`${place}.clients`, name, roles);
      if (!listening.includes(name))
        throw usageError(
          `${place}.clients: ${name} has no client port`,
          nearestHint(name, listening),
        );
    }
    return named;
  }
  const unneededBy = (others: readonly string[]): string[] => {
    const needed = new Set(others.flatMap((other) => roles[other]!.dependsOn ?? []));
    for (const name of needed) for (const next of roles[name]!.dependsOn ?? []) needed.add(next);
    return listening.filter((name) => !needed.has(name) && !roles[name]!.mailSink);
  };
  const unneeded = unneededBy(Object.keys(roles));
  return [unneeded, unneededBy(listening)].find(({ length }) => length > 0) ?? listening;
}

const reservedNames: readonly string[] = [clientsHost, 'controller', 'localhost'];

/** The most nodes that `--nodes` allows. */
const nodesMax = 100;

/** Names become host names, which do not distinguish case, and names of folders. */
function refuseBadNames(
  place: string,
  roles: RoleDefinitions,
  planned: readonly PlannedRole[],
): void {
  const owners = new Map<string, string>();
  for (const role of planned) {
    const { nodes } = topologyOf({ nodes: nodesMax, roles: [{ ...role, listens: false }] });
    if (new Set(nodes).size < nodes.length)
      throw usageError(`${place}.roles.${role.name}.count names a node twice`);
    for (const name of [role.name, ...nodes, ...(roles[role.name]!.aliases ?? [])]) {
      const owner = owners.get(name.toLowerCase()) ?? role.name;
      if (!roleNameForm.test(name) || reservedNames.includes(name))
        throw usageError(
          `${place}.roles.${role.name}: "${name}" cannot be a host name`,
          `use up to 60 letters, digits, dots and dashes; ${reservedNames.join(', ')} are reserved`,
        );
      if (owner !== role.name)
        throw usageError(`${place}: ${name} is a host name of both ${owner} and ${role.name}`);
      owners.set(name.toLowerCase(), owner);
    }
  }
}
