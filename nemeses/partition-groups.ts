/**
 * Partitions into the groups of `--option partition.groups=n1,n2/n3,n4,n5`; a node in no group is
 * isolated. In a system with roles a group may name roles, and a node in no group keeps its links:
 * `api-1/db` cuts one instance from the database.
 */
import { usageError } from '../src/core/errors.ts';
import { type Link, linkName, type NodeId } from '../src/core/model/ids.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import { bothWays } from './partition-shapes.ts';
import { type ClusterLayout, scopeNamed, scopeNames } from './scopes.ts';
import { UnknownRoleError } from '../src/core/model/unknown-role.ts';

export type PartitionGroups = readonly (readonly NodeId[])[];

/** Parses the option. Throws if the groups are invalid or no link joins them. */
export function readGroups(text: string, layout: ClusterLayout): PartitionGroups {
  const named = text.split('/').map((group) => group.split(',').map((name) => name.trim()));
  if (named.length === 1)
    throw invalidGroups(`${text} has only one group`, 'separate groups by a slash: n1,n2/n3');
  if (named.some((group) => group.includes('')))
    throw invalidGroups(`${text} has an empty name`, 'for example n1,n2/n3');
  const seen = new Set<NodeId>();
  const nodesOf = (name: string): readonly NodeId[] => {
    const { nodes } = scopeNamed('partition.groups', name, layout) ?? {};
    if (nodes === undefined)
      throw new UnknownRoleError(
        [name],
        `option partition.groups: unknown ${layout.topology ? 'role or node' : 'node'} "${name}"`,
        nearestHint(name, scopeNames(layout)),
      );
    for (const node of nodes) {
      if (seen.has(node)) throw invalidGroups(`${node} is named twice`);
      seen.add(node);
    }
    return nodes;
  };
  const groups = named.map((group) => group.flatMap(nodesOf));
  const linksToCut = new Set(linksBetween(groups, []).map(linkName));
  if (layout.topology?.links.some((link) => linksToCut.has(linkName(link))) === false)
    throw invalidGroups(
      `no link joins the groups of ${text}`,
      'nodes of one role reach each other only at `ports.peers`, and a role without ports is never reached',
    );
  return groups;
}

const invalidGroups = (why: string, hint?: string) =>
  usageError(`option partition.groups: ${why}`, hint);

/**
 * Every link between two different groups. Each of `nodes` that is in no group forms a group of its
 * own.
 */
export function linksBetween(groups: PartitionGroups, nodes: readonly NodeId[]): Link[] {
  const others = nodes.filter((node) => !groups.some((group) => group.includes(node)));
  const all = [...groups, ...others.map((node) => [node])];
  return all.flatMap((group, i) => all.slice(i + 1).flatMap((other) => bothWays(group, other)));
}
