/**
 * Reads a fault's target from the value of its history entry, which may have any shape.
 *
 * The value has what was drawn from the seed: a `target` keyword such as `one` (or the `shape` of a
 * partition), a `role`, that role's nodes in a random `order`, and `fallbacks`, which are further
 * such choices in case the first would hit nothing. Its evidence has what was really done.
 */
import { evidenceOf } from './evidence.ts';
import { fields } from '../data/fields.ts';
import { linkBetween } from '../model/ids.ts';

/**
 * The fault's target as a label: `halves`, `minority` or `n1 n3`, and with roles `etcd:minority`,
 * `api-1` or `db`. Empty if the value has no target. The evidence takes precedence over the drawn
 * target, because a fault may fall back to another role.
 */
export function targetLabelOf(value: unknown): string {
  const drawn = fields(value);
  const { shape, target = shape, role } = fields({ ...drawn, ...evidenceOf(value) });
  const keyword = typeof target === 'string' ? target : '';
  const candidates = [drawn, ...listOf(drawn['fallbacks']).map(fields)];
  const aim = candidates.find((each) => (each['role'] ?? null) === (role ?? null));
  const order = namesIn(aim?.['order']);
  // `all` means every node of the order, in which a step or a scenario may list only one.
  if (keyword === 'all' && order.length > 0)
    return order.length > namedMax ? `${order.length} nodes` : order.toSorted().join(' ');
  if (typeof role !== 'string') return keyword;
  // The target `one` is the first node of the drawn order, so the label is that node's name.
  if (keyword === 'one') return order[0] ?? role;
  return keyword === '' ? role : `${role}:${keyword}`;
}

const namedMax = 5;

/**
 * The groups that a partition cuts from each other, if it targets roles or nodes. Undefined for
 * other faults, and for a shape such as a ring, which leaves no separate groups.
 */
export function sidesOf(value: unknown): readonly (readonly string[])[] | undefined {
  const { groups, order } = fields(value);
  const { sides, order: members, cut = [] } = evidenceOf(value);
  // The recorded sides are preferred, then the drawn groups, and last the cut links.
  if (sides !== undefined) return sides;
  const named = listOf(groups).map(namesIn);
  // The drawn groups count only if they contain every node exactly once.
  if (groups !== undefined)
    return named.flat().length === namesIn(order).length ? named : undefined;
  return members === undefined ? undefined : groupsAmong(members, cut);
}

/**
 * The groups into which the cut links divide the nodes. Undefined unless there are several, and
 * each node reaches exactly the nodes of its own group.
 */
export function groupsAmong(
  nodes: readonly string[],
  cutLinks: readonly string[],
): readonly (readonly string[])[] | undefined {
  const cut = new Set(cutLinks);
  const sorted = nodes.slice(0, nodesMax).toSorted();
  // Groups the nodes by the list of nodes that they reach, which is joined to serve as a key.
  const reached = (from: string) =>
    sorted.filter((to) => !cut.has(linkBetween(from, to))).join(' ');
  const groups = [...Map.groupBy(sorted, reached)];
  const isSplit =
    groups.length > 1 && groups.every(([reachable, group]) => reachable === group.join(' '));
  return isSplit ? groups.map(([, group]) => group) : undefined;
}

/** Formats the sides of a partition: `api-1 | db cache`. */
export const sidesText = (sides: readonly (readonly string[])[]): string =>
  sides.map((side) => side.join(' ')).join(' | ');

/** The strings of a list; none for any other value. */
export const namesIn = (list: unknown): string[] =>
  listOf(list).filter((each) => typeof each === 'string');

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** Bounds the work of `groupsAmong`, which compares every pair of nodes. */
const nodesMax = 200;
