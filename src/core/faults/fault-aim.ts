/** Reads a fault's target from the value of its history entry, which may have any shape. */
import { evidenceOf } from './evidence.ts';
import { fields } from '../data/fields.ts';

/**
 * The fault's target as a label: `halves` or `minority`, and with roles `etcd:minority`, `api-1` or
 * `db`. Empty if the value has no target. The evidence takes precedence over the drawn target,
 * because a fault may fall back to another role.
 */
export function aimOf(value: unknown): string {
  const drawn = fields(value);
  const { shape, target = shape, role } = fields({ ...drawn, ...evidenceOf(value) });
  const keyword = typeof target === 'string' ? target : '';
  if (typeof role !== 'string') return keyword;
  const candidates = [drawn, ...listOf(drawn['fallbacks']).map(fields)];
  const order = candidates.find((each) => each['role'] === role)?.['order'];
  if (keyword === 'one') return namesIn(order)[0] ?? role;
  return keyword === '' ? role : `${role}:${keyword}`;
}

/**
 * The groups that a partition cuts from each other, if it targets roles or nodes. Undefined for
 * other faults, and for a shape such as a ring, which leaves no separate groups.
 */
export function sidesOf(value: unknown): readonly (readonly string[])[] | undefined {
  const { groups, order } = fields(value);
  const { sides, order: members, cut = [] } = evidenceOf(value);
  if (sides !== undefined) return sides;
  const named = listOf(groups).map(namesIn);
  if (groups !== undefined)
    return named.flat().length === namesIn(order).length ? named : undefined;
  return members === undefined ? undefined : groupsAmong(members, cut);
}

/** Undefined unless the cut links divide the nodes into fully connected groups. */
export function groupsAmong(
  nodes: readonly string[],
  cutLinks: readonly string[],
): readonly (readonly string[])[] | undefined {
  const cut = new Set(cutLinks);
  const sorted = nodes.slice(0, nodesMax).toSorted();
  const reached = (from: string) => sorted.filter((to) => !cut.has(`${from}→${to}`)).join(' ');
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

const nodesMax = 200;
